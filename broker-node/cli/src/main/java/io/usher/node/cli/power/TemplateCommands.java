package io.usher.node.cli.power;

import com.google.protobuf.FieldMask;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TemplateText;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.PoolTable;
import io.usher.proto.v1.CheckTemplateRequest;
import io.usher.proto.v1.CheckTemplateResponse;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.ResumePoolRequest;
import io.usher.proto.v1.ResumePoolResponse;
import io.usher.proto.v1.TemplateVersion;
import io.usher.proto.v1.UpdatePoolRequest;
import io.usher.proto.v1.UpdatePoolResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs for pools that create their hosts from a template. */
public final class TemplateCommands {
    /** The longest timeout of a driver. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private TemplateCommands() {}

    static CheckTemplateResponse check(BrokerClient broker, String pool, String template) {
        // The client divides a timeout among the brokers, and would begin a slow check again at the next one.
        Duration timeout = TIMEOUT.multipliedBy(broker.settings().servers().size());
        return broker.call(
                PoolServiceGrpc.getCheckTemplateMethod(),
                CheckTemplateRequest.newBuilder()
                        .setName(pool)
                        .setTemplate(template)
                        .build(),
                Collections.max(List.of(timeout, broker.settings().timeout())));
    }

    /** Tries a template. */
    @Command(
            name = "check",
            description = {
                "Try the template of a pool and the rights of its driver. Exits with 8 if there is a problem.",
                "It creates no machine. It also lists machines that this site has created and no longer knows."
            },
            footer = {"  usher pool check lab", "  usher pool check lab --template kvm1:debian-xfce-2"})
    public static final class Check extends ClientCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Option(
                names = "--template",
                paramLabel = "DRIVER:ID",
                description = "The template to try. Default: that of the pool.")
        private String template = "";

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            CheckTemplateResponse response = check(broker, name, template);
            if (printer.isForPrograms()) {
                printer.message(response);
            } else if (printer.isForNames()) {
                response.getUnknownMachinesList()
                        .forEach(machine -> printer.line(Cell.of(machine).text()));
            } else {
                TemplateText.of(response).forEach(printer::line);
            }
            return response.getProblemsCount() + response.getUnknownMachinesCount() == 0 ? ExitCode.DONE : ExitCode.NO;
        }
    }

    /** Returns to the previous version. */
    @Command(
            name = "rollback",
            description = {
                "Return a pool to the previous version of its template.",
                "During a trial, this ends the trial. Otherwise it is an update like any other, and logs nobody off."
            },
            footer = "  usher pool rollback lab")
    public static final class Rollback extends ChangeCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Pool pool = broker.call(
                            PoolServiceGrpc.getGetPoolMethod(),
                            GetPoolRequest.newBuilder().setName(name).build())
                    .getPool();
            if (!pool.getTemplateStatus().hasRollback()) {
                throw new CommandFailedException(
                        ExitCode.CONFLICT,
                        "cannot roll back pool " + Wording.id(name),
                        "it has no earlier version that had a healthy clone",
                        "set a template with 'usher pool update " + Wording.id(name) + " --template DRIVER:ID'");
            }
            TemplateVersion version = pool.getTemplateStatus().getRollback();
            UpdatePoolResponse response = broker.call(
                    PoolServiceGrpc.getUpdatePoolMethod(),
                    UpdatePoolRequest.newBuilder()
                            .setPool(Pool.newBuilder()
                                    .setName(name)
                                    .setEtag(pool.getEtag())
                                    .setTemplate(version.getTemplate()))
                            .setUpdateMask(FieldMask.newBuilder().addPaths("template"))
                            .build());
            if (printer.isForPeople()) {
                printer.line(TemplateText.rollback(response.getPool(), version));
            } else {
                printer.one(response, response.getPool(), PoolTable.settings());
            }
            printer.summary(
                    ChangeVerb.REQUEST, "a rollback of pool " + Wording.id(name) + " to " + TemplateText.of(version));
            return ExitCode.DONE;
        }
    }

    /** Ends a pause. */
    @Command(
            name = "resume",
            description = {
                "Let a pool create and delete machines again, after failed clones or a restore of the site.",
                "After a restore, run 'usher pool check' first."
            },
            footer = "  usher pool resume lab")
    public static final class Resume extends ChangeCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ResumePoolResponse response = broker.call(
                    PoolServiceGrpc.getResumePoolMethod(),
                    ResumePoolRequest.newBuilder().setName(name).build());
            printer.one(response, response.getPool(), PoolTable.settings());
            printer.summary(ChangeVerb.RESUME, "pool " + Wording.id(name));
            return ExitCode.DONE;
        }
    }
}
