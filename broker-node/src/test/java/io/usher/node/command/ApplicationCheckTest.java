package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.CreateResourceResponse;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An application is published whatever becomes of the questions to its hosts. */
class ApplicationCheckTest {
    private final FakeBroker broker = new FakeBroker()
            .answer(
                    "CreateResource",
                    CreateResourceRequest.class,
                    request -> CreateResourceResponse.newBuilder()
                            .setResource(request.getResource().toBuilder().setName("resources/a"))
                            .build());

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aCheckThatHangsIsGivenUpLongBeforeTheTimeoutOfTheCommand() {
        broker.stream("CheckApplication", Message.class, (request, observer) -> {});

        Run run = assertTimeoutPreemptively(Duration.ofMinutes(1), () -> create("--command-line=edit"));

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(run.out()).isEqualTo("resources/a\n");
        assertThat(run.err()).startsWith("warning: Could not check the hosts: ");
    }

    @Test
    void anIconThatCannotBeReadIsLeftOut() {
        broker.answer(
                        "ListInstalledApplications",
                        ListInstalledApplicationsResponse.newBuilder()
                                .addApplications(InstalledApplication.newBuilder()
                                        .setId("edit")
                                        .setIconHost("hosts/h1"))
                                .build())
                .refuse("GetApplicationIcon", Code.NOT_FOUND, "HOST_NOT_FOUND", "host h1 does not exist");

        Run run = create("--application=edit.desktop");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(run.err()).startsWith("warning: Could not read the icon");
    }

    @Test
    void aPoolWhoseHostsListNothingIsNotSaidToLackTheApplication() {
        broker.answer("ListInstalledApplications", ListInstalledApplicationsResponse.getDefaultInstance());

        assertThat(create("--application=edit").err()).contains("no host of pool p reported its applications");
    }

    private Run create(String option) {
        return Run.against(broker, "resource", "create", "a", "--pool=p", "--timeout=10m", option);
    }
}
