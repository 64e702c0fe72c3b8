package io.usher.node.api;

import com.google.protobuf.ByteString;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.HostHealthGrpc;
import io.usher.node.api.application.ApplicationGrpc;
import io.usher.node.api.application.TemplateCatalogs;
import io.usher.node.api.call.Calls;
import io.usher.node.wire.ApplicationLists;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.HostCheckResult;
import io.usher.proto.v1.HostCheckResult.Step.Result;
import io.usher.proto.v1.HostUsage;
import io.usher.proto.v1.UsersAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Agents with a few applications. Host h2 lacks Writer, and l1 the session helper. */
public final class SampleApplications implements BrokerAgents {
    private static final List<Entry> ALL = List.of(
            entry("debian-xterm", "Terminal", "xterm"),
            entry("libreoffice-calc", "LibreOffice Calc", "libreoffice --calc"),
            entry("libreoffice-writer", "LibreOffice Writer", "libreoffice --writer"),
            entry("org.xfce.mousepad", "Mousepad", "mousepad"),
            entry("xfce4-terminal", "Terminal", "xfce4-terminal"));

    private SampleApplications() {}

    public static ApplicationGrpc service(Calls calls) {
        return new ApplicationGrpc(calls, () -> List.of(new SampleApplications()), noTemplates());
    }

    static TemplateCatalogs noTemplates() {
        return new TemplateCatalogs(Path.of("unused"), Runnable::run);
    }

    /** Only the agent of h1 is connected for checks. */
    public static HostHealthGrpc checks(Calls calls) {
        return new HostHealthGrpc(calls, () -> List.of(new SampleApplications()));
    }

    static Entry entry(String id, String name, String command) {
        return Entry.newBuilder()
                .setId(id)
                .setDisplayName(name)
                .setCommandLine(command)
                .setHasIcon(id.startsWith("libreoffice"))
                .build();
    }

    /** Returns the answer of an honest host with these applications, and the programs of the sample site. */
    static ApplicationAnswer answer(List<Entry> entries, ApplicationQuestion question) {
        ApplicationAnswer.Builder answer = ApplicationAnswer.newBuilder();
        ApplicationQuestion.Check check = question.getCheck();
        switch (question.getQuestionCase()) {
            case DIGEST -> answer.setDigest(ApplicationLists.digest(entries));
            case LIST_FROM -> answer.addAllEntries(entries);
            case ICON_OF -> answer.setIcon(ByteString.copyFrom(HexFormat.of().parseHex("89504e470d0a1a0a")));
            default ->
                answer.setInstalled(check.getProgram().endsWith(".exe")
                        || entries.stream()
                                .anyMatch(entry -> entry.getCommandLine().startsWith(check.getProgram())
                                        && entry.getId().startsWith(check.getApplication())));
        }
        return answer.build();
    }

    @Override
    public CompletionStage<List<SurveyReply>> survey(
            List<HostId> hosts, ApplicationQuestion question, Duration timeout) {
        return CompletableFuture.completedFuture(
                hosts.stream().map(host -> reply(host, question)).toList());
    }

    private static SurveyReply reply(HostId host, ApplicationQuestion question) {
        List<Entry> entries = ALL.stream()
                .filter(entry -> !(host.value().equals("h2") && entry.getId().endsWith("writer")))
                .toList();
        return new SurveyReply(
                host,
                Optional.of(answer(entries, question)),
                host.value().equals("l1") ? "openbox is not installed" : "");
    }

    @Override
    public CompletionStage<List<PasswordHosts>> find(UserName user) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Optional<Answer>> ask(HostId host, Question question) {
        HostCheckResult.Builder result = HostCheckResult.newBuilder();
        result.addStepsBuilder()
                .setName("RDP server")
                .setResult(Result.RESULT_OK)
                .setDetail("responds at 127.0.0.1:3390");
        result.addStepsBuilder()
                .setName("files")
                .setResult(Result.RESULT_WARNING)
                .setDetail("not available")
                .setRemedy("install fuse3");
        Answer answer = Answer.newBuilder()
                .setOutcome(Answer.Outcome.OUTCOME_DONE)
                .setHostCheck(result)
                .setUsers(UsersAnswer.newBuilder().setUsage(usage()))
                .build();
        return CompletableFuture.completedFuture(Optional.of(answer)
                .filter(found -> question.hasCheckHost() || question.hasUsers())
                .filter(found -> host.value().equals("h1")));
    }

    private static HostUsage.Builder usage() {
        HostUsage.Builder usage = HostUsage.newBuilder();
        usage.addEntriesBuilder()
                .setUser("bob")
                .setKind(HostUsage.Entry.Kind.KIND_JOBS)
                .setCpuPermille(497)
                .setMemoryBytes(5_000_000_000L)
                .setProcessCount(3)
                .addAllPrograms(List.of("python3", "tmux: server"));
        usage.addEntriesBuilder()
                .setUser("alice")
                .setKind(HostUsage.Entry.Kind.KIND_SESSION)
                .setSession("sessions/s-25-0")
                .setCpuPermille(12)
                .setMemoryBytes(700_000_000)
                .setProcessCount(41)
                .addAllPrograms(List.of("firefox-esr", "Xorg", "xfdesktop"));
        return usage;
    }
}
