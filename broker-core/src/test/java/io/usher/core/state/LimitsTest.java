package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Outcome;
import io.usher.core.command.Answer;
import io.usher.core.command.AssignSession;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.decide.Deciders;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.SessionId;
import io.usher.core.transcript.Stage;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The bounds that take more objects than a transcript can hold: exactly as many fit, and not one more. */
class LimitsTest {

    private final Stage stage = Stage.empty();

    @BeforeEach
    void aSiteWithOneOfEach() {
        stage.tell("CreatePool id=desks");
        stage.tell("RegisterHost id=h1 pool=desks agentInstance=first endpoint=h1:3389");
        stage.tell("CreateResource id=office pools=[desks]");
    }

    @Test
    void hasRoomForAThousandPools() {
        StateImage image = stage.image();
        Pool pool = image.pools().get(0);
        List<Pool> pools = filled(
                pool,
                Limits.POOLS - 1,
                n -> new Pool(new PoolId("pool" + n), pool.description(), pool.settings(), pool.changed()));
        stage.restore(with(image, pools, image.resources(), image.hosts()));
        assertFits(stage.tell("@10-0 CreatePool id=last"));
        assertTooMany(stage.tell("CreatePool id=one-more"), "pools", Limits.POOLS);
    }

    @Test
    void limitsTheNumberOfGateways() {
        stage.tell("FoundSite id=bremen");
        for (int n = 0; n < Limits.GATEWAYS; n++) {
            assertFits(stage.tell("RegisterGateway version=1 id=gw" + n));
        }
        assertTooMany(stage.tell("RegisterGateway version=1 id=one-more"), "gateways", Limits.GATEWAYS);
        assertFits(stage.tell("RegisterGateway version=2 id=gw0"));
    }

    @Test
    void hasRoomForTwoHundredCredentials() {
        stage.tell("FoundSite id=bremen");
        String create = "CreateCredential role=AUDITOR lifetime=60s keySha256=" + "1".repeat(64) + " authoritySha256="
                + "a".repeat(64) + " id=";
        for (int n = 0; n < Limits.CREDENTIALS; n++) {
            assertFits(stage.tell(create + "program" + n));
        }
        assertTooMany(stage.tell(create + "one-more"), "credentials", Limits.CREDENTIALS);
    }

    @Test
    void hasRoomForAHundredAcmeChallenges() {
        stage.tell("FoundSite id=bremen");
        String create = "CreateAcmeChallenge digest=" + "a".repeat(64) + " name=";
        for (int n = 0; n < Limits.ACME_CHALLENGES; n++) {
            assertFits(stage.tell(create + "desk" + n + ".example"));
        }
        assertTooMany(stage.tell(create + "one-more.example"), "challenges", Limits.ACME_CHALLENGES);
        assertFits(stage.tell("+120s " + create + "one-more.example"));
    }

    @Test
    void hasRoomForTenThousandResources() {
        StateImage image = stage.image();
        Resource resource = image.resources().get(0);
        List<Resource> resources = filled(
                resource,
                Limits.RESOURCES - 1,
                n -> new Resource(
                        new ResourceId("resource" + n), resource.kind(), resource.settings(), resource.changed()));
        stage.restore(with(image, image.pools(), resources, image.hosts()));
        assertFits(stage.tell("@10-0 CreateResource id=last pools=[desks]"));
        // Told before what else is wrong with it.
        assertTooMany(stage.tell("CreateResource id=one-more pools=[nowhere]"), "resources", Limits.RESOURCES);
    }

    @Test
    void hasRoomForAThousandFolders() {
        for (int i = 1; i < Limits.FOLDERS; i++) {
            stage.tell("CreateFolder id=folder" + i);
        }
        assertFits(stage.tell("CreateFolder id=last"));
        // Told before what else is wrong with it.
        assertTooMany(stage.tell("CreateFolder id=one-more parent=nowhere"), "folders", Limits.FOLDERS);
    }

    @Test
    void hasRoomForAThousandRoles() {
        for (int n = 1; n < Limits.ROLE_GRANTS; n++) {
            stage.tell("GrantRole identity=cn:user" + n + " role=CLIENT");
        }
        assertFits(stage.tell("GrantRole identity=cn:last role=CLIENT"));
        assertTooMany(stage.tell("GrantRole identity=cn:one-more role=CLIENT"), "role grants", Limits.ROLE_GRANTS);
        // One that is there already may be granted again.
        assertFits(stage.tell("GrantRole identity=cn:last role=CLIENT"));
    }

    @Test
    void hasRoomForAThousandSchedules() {
        String rest = " pool=desks recurrence=* zone=UTC steps=[{offset=0s action=DRAIN}] belowMinimum=false";
        for (int n = 1; n < Limits.SCHEDULES; n++) {
            stage.tell("CreateSchedule id=m" + n + rest);
        }
        assertFits(stage.tell("CreateSchedule id=last" + rest));
        assertTooMany(stage.tell("CreateSchedule id=one-more" + rest), "schedules", Limits.SCHEDULES);
    }

    @Test
    void hasRoomForAHundredRulesOfNotificationsAndKeepsTheLatestThousandNotifications() {
        stage.tell("FoundSite id=main");
        String rest = " measure=SEATS above=90 hold=0s";
        for (int n = 1; n < Limits.NOTIFICATION_RULES; n++) {
            stage.tell("SetNotificationRule id=n" + n + rest);
        }
        assertFits(stage.tell("SetNotificationRule id=last" + rest));
        assertTooMany(
                stage.tell("SetNotificationRule id=one-more" + rest), "notification rules", Limits.NOTIFICATION_RULES);
        // One that is there may be set again.
        assertFits(stage.tell("SetNotificationRule id=last measure=SEATS above=80 hold=0s"));
        stage.tell("ControlHostLogons host=h1 control=DISABLED");
        for (int n = 0; n < Limits.NOTIFICATIONS; n++) {
            stage.tell("ReviewNotificationRule id=last");
            stage.tell("SetNotificationRule id=last measure=SEATS hold=0s above=" + (n % 80));
        }
        assertThat(stage.image().notifications().latest()).hasSize(Limits.NOTIFICATIONS);
    }

    @Test
    void revokedHoldersAreBoundedUntilTheirCertificatesAreOver() {
        stage.tell("FoundSite id=bremen");
        for (int n = 1; n < Limits.REVOKED_HOLDERS; n++) {
            stage.tell("RevokeCertificates name=cn:h" + n + " unit=ou:agents");
        }
        assertFits(stage.tell("RevokeCertificates name=cn:last unit=ou:agents"));
        assertTooMany(
                stage.tell("RevokeCertificates name=cn:one-more unit=ou:agents"),
                "holders of revoked certificates",
                Limits.REVOKED_HOLDERS);
        assertFits(stage.tell("RevokeCertificates name=cn:last unit=ou:agents"));
        assertFits(stage.tell("+7862400s RevokeCertificates name=cn:one-more unit=ou:agents"));
        assertThat(stage.image().security().revoked()).hasSize(1);
    }

    @Test
    void joinTokensAreBoundedAndThoseThatHaveEndedMakeRoom() {
        stage.tell("FoundSite id=bremen");
        String create = "CreateJoinToken purpose=BROKER secretSha256=" + "a".repeat(64);
        for (int n = 1; n < Limits.JOIN_TOKENS; n++) {
            stage.tell(create);
        }
        assertFits(stage.tell(create + " ends=9s"));
        assertTooMany(stage.tell(create), "join tokens", Limits.JOIN_TOKENS);
        assertFits(stage.tell("+10s " + create));
        assertTooMany(stage.tell(create), "join tokens", Limits.JOIN_TOKENS);
    }

    @Test
    void hasRoomForAsManyPendingActionsOfAHostAsItMayHaveSessions() {
        stage.tell("AssignSession user=anna resource=office");
        SessionId session = stage.image().sessions().get(0).id();
        stage.tell("RedeemTicket host=h1 incarnation=2-0 epoch=1 session=" + session + " fence=4-0");
        String message = " kind=MESSAGE text=hello timeout=60s";
        for (int n = 1; n < Limits.PENDING_ACTIONS_ON_HOST; n++) {
            stage.tell("RequestActions session=" + session + message);
        }
        assertFits(stage.tell("RequestActions session=" + session + message));
        String kind = "pending actions";
        assertTooMany(stage.tell("RequestActions session=" + session + message), kind, Limits.PENDING_ACTIONS_ON_HOST);
        assertTooMany(stage.tell("DisconnectSession id=" + session), kind, Limits.PENDING_ACTIONS_ON_HOST);
        assertTooMany(stage.tell("EndSession id=" + session), kind, Limits.PENDING_ACTIONS_ON_HOST);
        // Asked of all, it is told for how many there was no room.
        assertThat(stage.tell("RequestActions pool=desks" + message).reply())
                .isInstanceOfSatisfying(
                        Answer.ActionsRequested.class,
                        answer -> assertThat(answer.left()).isEqualTo(1));
    }

    @Test
    void namesEachOrderOfAScheduleThatNoActionFitsFor() {
        stage.tell("FoundSite id=main");
        stage.tell("AssignSession user=anna resource=office");
        stage.tell("AssignSession user=ben resource=office");
        SessionId session = stage.image().sessions().get(0).id();
        stage.tell("RedeemTicket host=h1 incarnation=2-0 epoch=1 session=" + session + " fence=" + session.created());
        for (int n = 0; n < Limits.PENDING_ACTIONS_ON_HOST; n++) {
            stage.tell("RequestActions session=" + session + " kind=MESSAGE text=hello timeout=60s");
        }
        String step = "{offset=0s action=LOG_OFF}";
        stage.tell("CreateSchedule id=m pool=desks recurrence=* zone=UTC belowMinimum=false steps=[" + step + "]");
        LogPosition created = stage.image().schedules().get(0).created();
        assertFits(stage.tell("=1s RunScheduleStep id=m step=0 occurrence=1s created=" + created));

        assertThat(stage.image().sessions())
                .extracting(ordered -> ordered.status().action().orElseThrow().requested())
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void hasRoomForTwentyThousandHosts() {
        stage.tell("FoundSite id=main");
        StateImage image = stage.image();
        Host host = image.hosts().get(0);
        List<Host> hosts = filled(
                host,
                Limits.HOSTS - 1,
                n -> new Host(
                        new HostId("host" + n),
                        host.pool(),
                        host.settings(),
                        host.registration(),
                        host.status(),
                        host.changed()));
        stage.restore(with(image, image.pools(), image.resources(), hosts));
        assertFits(stage.tell("@10-0 RegisterHost id=last pool=desks agentInstance=first endpoint=last:3389"));
        assertTooMany(
                stage.tell("RegisterHost id=one-more pool=desks agentInstance=first endpoint=more:3389"),
                "hosts",
                Limits.HOSTS);
        assertTooMany(stage.tell("AddHost id=one-more pool=desks agentlessAddress=more:3389"), "hosts", Limits.HOSTS);
        // One that is known may come again.
        assertFits(stage.tell("RegisterHost id=last pool=desks agentInstance=second endpoint=last:3389"));
    }

    @Test
    void hasRoomForTwentyThousandHostsThatBelongToSomebody() {
        stage.tell("CreateBinding pool=desks host=h1 ownerMode=USER ownerName=anna");
        StateImage image = stage.image();
        HostBinding binding = image.bindings().get(0);
        List<HostBinding> gone = filled(
                new HostBinding(
                        new HostId("gone"),
                        binding.pool(),
                        new BindingOwner(DedicationMode.USER, "zoe"),
                        binding.used(),
                        binding.changed()),
                Limits.BINDINGS - 1,
                n -> new HostBinding(
                        new HostId("host" + n),
                        binding.pool(),
                        new BindingOwner(DedicationMode.USER, "user" + n),
                        binding.used(),
                        binding.changed()));
        stage.restore(with(image, gone));
        assertFits(stage.tell("@10-0 CreateBinding pool=desks host=h1 ownerMode=USER ownerName=ben"));
        stage.tell("RegisterHost id=h2 pool=desks agentInstance=first endpoint=h2:3389");
        String bindings = "bindings";
        assertTooMany(
                stage.tell("CreateBinding pool=desks host=h2 ownerMode=USER ownerName=cleo"),
                bindings,
                Limits.BINDINGS);
        stage.tell("UpdatePool id=desks dedicated=USER");
        assertTooMany(stage.tell("AssignSession user=cleo resource=office"), bindings, Limits.BINDINGS);
    }

    @Test
    void hasRoomForTwoMillionSessions() {
        stage.tell("AssignSession user=anna resource=office");
        assertThat(assign("berta", Limits.SESSIONS - 1)).isInstanceOf(Answer.Granted.class);
        assertThat(assign("berta", Limits.SESSIONS)).isEqualTo(tooMany("sessions", Limits.SESSIONS));
        // Whoever has a session comes back to it.
        assertThat(assign("anna", Limits.SESSIONS)).isInstanceOf(Answer.Granted.class);
    }

    @Test
    void hasRoomForAHundredFurtherResourcesInASession() {
        stage.tell("FoundSite id=main");
        stage.tell("AssignSession user=anna resource=office");
        for (int n = 1; n < Limits.FURTHER_RESOURCES; n++) {
            open("further" + n);
        }
        assertFits(open("last"));
        assertTooMany(open("one-more"), "further resources in a session", Limits.FURTHER_RESOURCES);
        // What was opened before may be opened again.
        assertFits(stage.tell("AssignSession user=anna resource=last"));
    }

    private Outcome open(String resource) {
        stage.tell("CreateResource id=" + resource + " pools=[desks]");
        return stage.tell("AssignSession user=anna resource=" + resource);
    }

    /** What is decided on a view that claims to have so many sessions: real ones would not fit into the test's heap. */
    private Reply assign(String user, int sessions) {
        BrokerView view = stage.view();
        BrokerView crowded = (BrokerView) Proxy.newProxyInstance(
                BrokerView.class.getClassLoader(),
                new Class<?>[] {BrokerView.class},
                (proxy, method, arguments) -> method.getName().equals("sessions")
                        ? Collections.nCopies(
                                sessions, view.sessions().iterator().next())
                        : method.invoke(view, arguments));
        CommandContext context = new CommandContext(new LogPosition(10, 0), view.now(), Optional.empty());
        AssignSession command = new AssignSession(new UserName(user), new ResourceId("office"), ClientInfo.UNKNOWN);
        return Deciders.decide(crowded, context, command).reply();
    }

    private static <T> List<T> filled(T first, int count, IntFunction<T> another) {
        return Stream.concat(Stream.of(first), IntStream.range(1, count).mapToObj(another))
                .toList();
    }

    private static StateImage with(StateImage image, List<HostBinding> bindings) {
        StateImageBuilder changed = new StateImageBuilder(image);
        changed.bindings = bindings;
        return changed.build();
    }

    private static StateImage with(StateImage image, List<Pool> pools, List<Resource> resources, List<Host> hosts) {
        StateImageBuilder changed = new StateImageBuilder(image);
        changed.pools = pools;
        changed.resources = resources;
        changed.hosts = hosts;
        return changed.build();
    }

    @Test
    void removalsAndLogoutsLeaveRoomForTheRevocationsOfAdministrators() {
        stage.tell("FoundSite id=bremen");
        String key = " presentedKeySha256=%1$s presentedIssued=0s keySha256=%1$s".formatted("1".repeat(64));
        for (int n = 0; n <= Limits.REVOKED_HOLDERS / 4; n++) {
            stage.tell("RenewCertificate purpose=HOST name=r" + n + key);
            stage.tell("RegisterHost id=r" + n + " pool=desks agentInstance=first endpoint=r:3389");
            String incarnation = stage.image().applied().toString();
            stage.tell("MarkHostLost host=r" + n + " incarnation=" + incarnation + " silence=60s");
            assertFits(stage.tell("RemoveHost id=r" + n));
            assertThat(stage.tell("RegisterHost id=r" + n + " pool=desks agentInstance=next endpoint=r:3389")
                            .reply())
                    .isEqualTo(Refusal.of(RefusalReason.CERTIFICATE_REVOKED, "kind", "host", "name", "r" + n));
        }
        assertThat(stage.image().security().revoked()).hasSize(Limits.REVOKED_HOLDERS / 4);

        String kind = "holders of revoked certificates";
        for (int n = 0; n < Limits.REVOKED_HOLDERS / 4; n++) {
            assertFits(stage.tell("RevokeCertificates name=cn:alice unit=key:" + n));
        }
        assertTooMany(stage.tell("RevokeCertificates name=cn:alice unit=key:more"), kind, Limits.REVOKED_HOLDERS / 2);
        for (int n = 0; n < Limits.REVOKED_HOLDERS / 2; n++) {
            assertFits(stage.tell("RevokeCertificates name=cn:g" + n + " unit=ou:gateways"));
        }
        stage.tell("RegisterGateway id=last version=1 stopping=true");
        assertTooMany(stage.tell("RemoveGateway id=last"), kind, Limits.REVOKED_HOLDERS);
    }

    private static void assertFits(Outcome outcome) {
        assertThat(outcome.reply()).isInstanceOf(Answer.class);
    }

    private static void assertTooMany(Outcome outcome, String kind, int bound) {
        assertThat(outcome.reply()).isEqualTo(tooMany(kind, bound));
    }

    private static Refusal tooMany(String kind, int bound) {
        return Refusal.of(RefusalReason.TOO_MANY, "kind", kind, "bound", bound);
    }
}
