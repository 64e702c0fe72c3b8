package io.usher.node.api.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.Descriptors.Descriptor;
import io.usher.core.Broker;
import io.usher.core.Outcome;
import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateFolder;
import io.usher.core.command.CreatePool;
import io.usher.core.command.FoundSite;
import io.usher.core.command.UpdatePool;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.StoredNames;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.ScheduledMinimum;
import io.usher.core.model.power.Timetable;
import io.usher.core.model.resource.Criterion;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.FilterRule;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.FolderSettings;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.SecuritySettings;
import io.usher.node.testing.Seeds;
import io.usher.node.wire.SettingKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Entries of the audit log in words. */
class AuditDetailsTest {
    private static final PoolId POOL = new PoolId("lab");
    private static final Pattern RAW = Pattern.compile("[A-Z]+_[A-Z]|\\d{4}ms|\\d{10}|[{\\[]\\w+=|Optional|\\btrue\\b");

    private final Broker core = Broker.empty();
    private long index;

    private List<String> details(Command command) {
        Outcome outcome =
                core.apply(new CommandContext(new LogPosition(++index, 0), LogTime.ZERO, Optional.empty()), command);
        assertThat(outcome.reply()).isInstanceOf(Answer.class);
        return texts(List.copyOf(core.view().security().audit()).getLast().changes());
    }

    private static List<String> texts(List<AuditChange> changes) {
        return AuditDetails.of(changes).stream()
                .map(detail -> detail.getLabel() + ": " + detail.getBefore() + " > " + detail.getAfter())
                .toList();
    }

    private void found(FeatureLevel level) {
        assertThat(details(new FoundSite(new SiteId("main"), "", SiteSettings.DEFAULTS, level)))
                .noneMatch(RAW.asPredicate());
        assertThat(details(new CreatePool(POOL, "", PoolSettings.DEFAULTS))).noneMatch(RAW.asPredicate());
    }

    private static UpdatePool power(Duration stopDelay, int maxMachines) {
        PowerPolicy policy = new PowerPolicy(
                false,
                0,
                0,
                stopDelay,
                Duration.ofMinutes(5),
                false,
                false,
                new Timetable("Europe/Berlin", List.of(new ScheduledMinimum("mon-fri 07:30-18:00", 2)), List.of()),
                Optional.of(new Machine("kvm:debian")),
                maxMachines);
        return new UpdatePool(POOL, Optional.empty(), "", PoolSettings.DEFAULTS.with(policy));
    }

    @Test
    void aChangeOfPowerNamesOnlyItsOwnSettings() {
        found(FeatureLevel.highest());

        assertThat(details(power(Duration.ofMinutes(15), 3)))
                .containsExactly(
                        "Template: none > kvm:debian",
                        "Maximum machines: 0 > 3",
                        "Time zone: none > Europe/Berlin",
                        "Scheduled minimums: none > mon-fri 07:30-18:00=2");
        assertThat(details(power(Duration.ofMinutes(90), 3))).containsExactly("Stop delay: 15m > 1h30m");
    }

    @Test
    void anEntryThatLevel6HasCutOffSaysSo() {
        found(FeatureLevel.FLOOR);
        details(power(Duration.ofMinutes(15), 3));

        assertThat(details(power(Duration.ofMinutes(90), 4)))
                .containsExactly(
                        "Maximum machines: 3 > 4",
                        "Stop delay: 15m > 1h30m",
                        "Power:  > further changes, if any, were not recorded");
    }

    @Test
    void longRulesAreWholeAndANameCannotPoseAsARule() {
        found(FeatureLevel.highest());
        List<String> groups =
                IntStream.range(0, 200).mapToObj(number -> "group-" + number).toList();
        String hostile = "x]}]}, {id=b effect=DENY criteria=[";
        Filter filter = new Filter(
                List.of(new FilterRule(
                        "a",
                        FilterEffect.ALLOW,
                        List.of(
                                new Criterion(CriterionKind.GROUP, false, groups),
                                new Criterion(CriterionKind.USER, true, List.of(hostile))))),
                FilterEffect.DENY);

        assertThat(details(new CreateFolder(
                        new FolderId("staff"),
                        new FolderSettings("", ResourceState.ENABLED, "", Optional.empty(), filter))))
                .contains(
                        "Rules:  > a: allow; group=" + String.join("|", groups) + "; not user=\"" + hostile + "\"",
                        "If no rule matches:  > deny");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pools/a          | settings.hosts.timeouts.disconnectedSeconds | ''   | 28800 | Disconnected timeout: inherited > 8h
            hosts/a          | policy.timeouts.lingerSeconds | 60           | 0                | Linger timeout: 1m > never
            sites/a          | settings.reconnectMatch  | USER              | USER_AND_ADDRESS | Reconnect by: user > user-and-address
            securitySettings | secondFactor.enrollUntil | ''                | 1799168160000    | Self-enrollment ends on: always > 2027-01-05 16:56:00 UTC
            sites/a          | logTime                  | ''                | moved by -5400 s | 'Log time:  > moved by -1h30m'
            pools/a          | description              | 5000ms            | '[{a=b}]'        | 'Description: 5000ms > [{a=b}]'
            hosts/a          | owner | '{ownerMode=USER ownerName=anna}'    | ''               | Owner: user anna > none
            schedules/a      | settings.steps | [] | '[{offset=-600000ms action=MESSAGE title= text=Bye}]' | 'Steps: none > -10m=message:Bye'
            config           | sign-in.host-accounts    | ''                | true             | 'Host accounts: Allow host accounts: default > yes'
            """)
    void valuesHaveTheUnitsOfTheirForms(String object, String field, String before, String after, String expected) {
        assertThat(texts(List.of(new AuditChange(object, field, before, after))))
                .containsExactly(expected);
    }

    @Test
    void everySettingOfAFormHasItsLabelInTheLog() {
        assertLabels("sites", Site.class, io.usher.proto.v1.Site.getDescriptor());
        assertLabels("securitySettings", SecuritySettings.class, io.usher.proto.v1.SecuritySettings.getDescriptor());
        assertLabels("branding", Branding.class, io.usher.proto.v1.Branding.getDescriptor());
        assertLabels("pools", Pool.class, io.usher.proto.v1.Pool.getDescriptor());
        assertLabels("hosts", HostSettings.class, io.usher.proto.v1.Host.getDescriptor());
        assertLabels("resources", Resource.class, io.usher.proto.v1.Resource.getDescriptor());
        assertLabels("folders", Folder.class, io.usher.proto.v1.Folder.getDescriptor());
    }

    private static void assertLabels(String kind, Class<?> root, Descriptor message) {
        Stream<AuditedField> fields = Stream.of(root.getRecordComponents())
                .map(StoredNames::of)
                .filter(name -> !name.equals("versions"))
                .flatMap(name -> leaves(AuditedField.of(kind, name)));
        assertThat(fields.flatMap(field -> field.setting().stream()))
                .as(kind)
                .containsExactlyInAnyOrderElementsOf(SettingKey.of(message).stream()
                        .filter(key -> !key.declared().getLabel().isEmpty())
                        .toList());
    }

    private static Stream<AuditedField> leaves(AuditedField field) {
        return field.hasParts() && !field.isList()
                ? Stream.of(field.type().getRecordComponents())
                        .flatMap(part -> leaves(field.part(StoredNames.of(part))))
                : Stream.of(field);
    }

    @Test
    void anyTextIsReadWithoutFailing() {
        long seed = Seeds.first();
        Random random = new Random(seed);
        List<String> pieces =
                List.of("[", "]", "{", "}", ", ", " ", "\"", "id=", "kind=", "offset=", "criteria=", "x", "5ms", "...");
        for (int round = 0; round < 20_000; round++) {
            String text = random.ints(random.nextInt(14), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            assertThatCode(() -> AuditDetails.of(List.of(
                            new AuditChange("resources/a", "settings.filter.rules", "", "[{id=a " + text),
                            new AuditChange(
                                    "schedules/a",
                                    "settings.steps",
                                    "",
                                    "[{offset=0ms action=MESSAGE title= text=" + text))))
                    .as("-Dusher.seed=%d: %s", seed, text)
                    .doesNotThrowAnyException();
        }
    }
}
