package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.CreateResourceResponse;
import io.usher.proto.v1.GetAuthorityStatusResponse;
import io.usher.proto.v1.GetClusterStatusResponse;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.GetSiteConfigResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListFoldersResponse;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The command line can do everything that the API can, but speak for a host: that is the agent's. */
class CompletenessTest {
    static final List<String> COMMANDS = List.of(
            "site get",
            "site update --display-name x",
            "site upgrade --yes",
            "security get",
            "security update --no-host-account-roles",
            "site export-settings",
            "site copy-settings --from 127.0.0.1:1",
            "export folders",
            "apply -f src/test/resources/io/usher/node/command/one-folder.yaml",
            "broker list",
            "broker get b1",
            "broker promote b1",
            "audit list --verify",
            "audit watch",
            "report sign-ins",
            "report failures",
            "report usage",
            "report events",
            "report totals",
            "report watch",
            "broker add b4",
            "broker remove b4 --yes",
            "broker remove b4 --dry-run",
            "broker replace b2 --with b4 --yes",
            "broker waiting",
            "broker endpoints",
            "audit revert 8 --yes",
            "role grant admin cn:alice",
            "role revoke admin cn:alice --yes",
            "role list",
            "console",
            "sign-out u --yes",
            "sign-in list",
            "sign-in unlock u",
            "second-factor list",
            "second-factor reset u --url https://portal --yes",
            "role whoami",
            "broker update b2 --priority 5",
            "broker enable b2",
            "broker disable b2",
            "broker log-level b2 debug --for 1h",
            "cluster status",
            "cluster digest",
            "cluster is-primary",
            "cluster set-time --yes",
            "pool create p",
            "pool get p",
            "pool list",
            "pool update p --method round-robin",
            "pool delete p --yes",
            "pool check p",
            "pool rollback p",
            "pool resume p",
            "resource create r --kind desktop --pool p",
            "resource create r --pool p --application a",
            "resource get r",
            "resource list",
            "resource list --for-user u --why",
            "resource update r --state disabled",
            "resource delete r --yes",
            "folder create f",
            "folder get f",
            "folder list",
            "folder update f --no-rules",
            "folder delete f --yes",
            "host list",
            "host get h",
            "host describe h",
            "host update h --weight 5",
            "host drain h",
            "schedule create s --pool p --at 2026-11-24T22:00:00Z --step 0s=drain",
            "schedule get s",
            "schedule list",
            "schedule update s --step -5m=message:hello --step 0s=drain",
            "schedule delete s --yes",
            "token create broker",
            "token list",
            "ca status",
            "ca rotate --yes",
            "ca rotate --skip-waiting --yes",
            "token revoke 1-0 --yes",
            "certificate revoke host h --yes",
            "notification set n --when lost-hosts",
            "notification rules",
            "gateway list",
            "gateway remove g --yes",
            "site set-address --virtual-ip 10.0.0.100",
            "site remove-address --yes",
            "site config show",
            "site config set windows.domain=CORP",
            "site config unset windows",
            "site config test windows",
            "site install-certificate src/test/resources/io/usher/node/command/self-signed.pfx"
                    + " --password-file src/test/resources/io/usher/node/command/self-signed.password",
            "credential create c --role auditor --out target/credential",
            "credential list",
            "credential rotate c --out target/credential",
            "credential revoke c --yes",
            "user list",
            "user problems u",
            "branding get",
            "branding update --title t",
            "notification list",
            "notification delete n --yes",
            "binding create h --pool p --user u",
            "binding get h",
            "binding list --device d",
            "binding delete h --yes",
            "queue list --pool p",
            "queue watch q-1-0",
            "queue cancel q-1-0 --yes",
            "host history h",
            "pool history",
            "pool usage",
            "pool applications p",
            "pool drain p",
            "pool enable p",
            "pool disable p",
            "host enable h",
            "host disable h",
            "host move h --pool p --yes",
            "host top h1",
            "host end-jobs h1 --user alice --yes",
            "host remove h --yes",
            "session list",
            "session get s",
            "session disconnect s",
            "session end s --yes",
            "session log-off --user u --yes",
            "session message --pool p --text hello",
            "session reset s --yes",
            "host reboot h --yes",
            "host check h",
            "host trust h --yes",
            "host start h",
            "host stop h",
            "host reset h --yes",
            "host add win7:3389 --pool p --agentless",
            "action list",
            "scaling list",
            "scaling watch --pool p",
            "assign --user u r",
            "explain s-1-0",
            "decision list",
            "what-if --lose h1",
            "what-if --week office --users 10",
            "replay --from 1",
            "backup schedule --off",
            "backup list",
            "backup now",
            "backup save /tmp/usher-completeness-test.backup",
            "watch sessions",
            "watch hosts",
            "watch brokers");

    /** Commands that ask no broker. */
    private static final Set<String> LOCAL = Set.of(
            "server",
            "agent",
            "gateway",
            "gateway join",
            "gateway install-certificate",
            "site create",
            "broker join",
            "host join",
            "host setup",
            "host seal",
            "host leave",
            "broker leave",
            "gateway leave",
            "config sample",
            "config check",
            "config print",
            "completion",
            "backup verify",
            "backup restore",
            "site restore",
            "site recover",
            "pki init",
            "pki issue",
            "pki revoke",
            "login",
            "logout");

    /**
     * Called by machines that join and renew their certificates, by portals, and by logout, over their own connections.
     */
    private static final Set<String> OF_MACHINES = Set.of(
            "Enroll",
            "RenewCertificate",
            "RevokeLogin",
            "FollowRotation",
            "ListAgentlessHosts",
            "GetPortalIdentity",
            "RegisterGateway",
            "SyncGatewayConfig",
            "ReportLogon",
            "GetKnownGroups",
            "ReportHostIdentity",
            "GetSignIn",
            "DeleteSignIn",
            "RedeemSignInLink",
            "ConfirmSignIn",
            "BeginSignInAttempt",
            "FinishSignInAttempt",
            "GetSecondFactorOptions",
            "CreateChallenge",
            "VerifySecondFactor",
            "EnrollSecondFactor");

    @Test
    void hasAVerbForEveryMethodOfTheApi() {
        Set<String> methods = FakeBroker.SERVICES.stream()
                .flatMap(service -> service.getMethods().stream())
                .map(method -> String.valueOf(method.getBareMethodName()))
                .filter(method -> !OF_MACHINES.contains(method))
                .collect(Collectors.toCollection(TreeSet::new));

        try (FakeBroker broker = new FakeBroker()) {
            for (String method : methods) {
                broker.refuse(method, Code.NOT_FOUND, "POOL_NOT_FOUND", "asked");
            }
            broker.answer(
                    "GetClusterStatus",
                    Message.class,
                    request -> GetClusterStatusResponse.newBuilder()
                            .addBrokers(
                                    BrokerStatus.newBuilder().setBroker("b1").setApiAddress(broker.address()))
                            .build());
            broker.answer("ListFolders", ListFoldersResponse.getDefaultInstance());
            broker.answer("GetAuthorityStatus", GetAuthorityStatusResponse.getDefaultInstance());
            answerForAnApplication(broker);
            answerForTheConfiguration(broker);
            for (String command : COMMANDS) {
                Run run = Run.against(broker, command.split(" "));
                assertThat(run.code()).as(command + ": " + run.err()).isNotEqualTo(ExitCode.USAGE);
            }

            broker.answer("GetHost", GetHostResponse.getDefaultInstance());
            Run.against(broker, "host", "check", "h");
            broker.answer(
                    "GetHost",
                    GetHostResponse.newBuilder()
                            .setHost(Host.newBuilder().setAgentlessAddress("h:3389"))
                            .build());
            Run.against(broker, "host", "trust", "h", "--certificate", "0".repeat(64));

            assertThat(broker.asked().stream().map(FakeBroker.Asked::method).collect(Collectors.toSet()))
                    .containsExactlyInAnyOrderElementsOf(methods);
        }
    }

    /** Commands read the keys before they change one. */
    static void answerForTheConfiguration(FakeBroker broker) {
        GetSiteConfigResponse.Builder config = GetSiteConfigResponse.newBuilder();
        config.getConfigBuilder().addSectionsBuilder().addSettingsBuilder().setKey("windows.domain");
        broker.answer("GetSiteConfig", config.build());
    }

    /** The icon and the check are asked for only after these have succeeded. */
    private static void answerForAnApplication(FakeBroker broker) {
        broker.answer(
                "ListInstalledApplications",
                ListInstalledApplicationsResponse.newBuilder()
                        .addApplications(
                                InstalledApplication.newBuilder().setId("a").setIconHost("hosts/h"))
                        .build());
        broker.answer(
                "CreateResource",
                CreateResourceRequest.class,
                request -> CreateResourceResponse.newBuilder()
                        .setResource(request.getResource())
                        .build());
    }

    @Test
    void knowsEveryServiceOfTheApi() throws IOException, URISyntaxException {
        Set<String> services = FakeBroker.SERVICES.stream()
                .map(service -> service.getName().replace("usher.v1.", ""))
                .collect(Collectors.toSet());
        services.add(AgentServiceGrpc.SERVICE_NAME.replace("usher.v1.", ""));
        services.add("AcmeService");
        services.add("LogonService");
        services.add("ShadowService");
        services.add("AssignmentService");

        assertThat(services).isEqualTo(servicesOfThePackage());
    }

    /** From the generated class files themselves, so that a new service cannot be forgotten here. */
    private static Set<String> servicesOfThePackage() throws IOException, URISyntaxException {
        Path place = Path.of(AgentServiceGrpc.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        if (Files.isDirectory(place)) {
            return services(place);
        }
        try (FileSystem archive = FileSystems.newFileSystem(place)) {
            return services(archive.getPath("/"));
        }
    }

    private static Set<String> services(Path root) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("io/usher/proto/v1"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.matches("[A-Za-z]+ServiceGrpc\\.class"))
                    .map(file -> file.replace("Grpc.class", ""))
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void runsEveryCommandOfTheCommandLineHere() {
        Set<String> leaves = UsageTest.everyCommand().stream()
                .filter(command -> command.getSubcommands().isEmpty())
                .map(command -> command.getCommandSpec().qualifiedName().replaceFirst("^usher ", ""))
                .filter(leaf -> !LOCAL.contains(leaf))
                .collect(Collectors.toSet());

        assertThat(leaves)
                .isNotEmpty()
                .allSatisfy(leaf -> assertThat(COMMANDS).anyMatch(command -> (command + " ").startsWith(leaf + " ")));
    }
}
