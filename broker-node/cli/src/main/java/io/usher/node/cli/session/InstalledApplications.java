package io.usher.node.cli.session;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FailureText;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.node.config.option.SpellingSuggestions;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.CheckApplicationRequest;
import io.usher.proto.v1.GetApplicationIconRequest;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListInstalledApplicationsRequest;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import io.usher.proto.v1.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the resource commands ask about the applications of hosts.
 *
 * @param stderr prints a line
 */
record InstalledApplications(BrokerClient broker, Consumer<String> stderr) {
    /** Brokers wait one second for hosts. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

    private static final int MAX_SUGGESTIONS = 5;

    /** Finds an application by its id or name, in the first pool that has it. */
    InstalledApplication find(String wanted, List<String> pools) {
        List<ListInstalledApplicationsResponse> lists = new ArrayList<>();
        for (String pool : pools) {
            ListInstalledApplicationsResponse list = broker.call(
                    ApplicationServiceGrpc.getListInstalledApplicationsMethod(),
                    ListInstalledApplicationsRequest.newBuilder().setPool(pool).build());
            List<InstalledApplication> matches = matches(wanted, list.getApplicationsList());
            if (matches.size() == 1) {
                return matches.get(0);
            }
            if (matches.size() > 1) {
                throw failure(
                        ExitCode.USAGE,
                        wanted,
                        "several applications have that name",
                        "use one of the ids " + ids(matches));
            }
            lists.add(list);
        }
        lists.forEach(list -> list.getWarningsList().forEach(this::warn));
        throw notFound(wanted, pools, lists);
    }

    private static List<InstalledApplication> matches(String wanted, List<InstalledApplication> applications) {
        String id = wanted.replaceFirst("\\.desktop$", "");
        return Stream.of(wanted, id)
                .flatMap(exact ->
                        applications.stream().filter(found -> found.getId().equals(exact)))
                .findFirst()
                .map(List::of)
                .orElseGet(() -> applications.stream()
                        .filter(found -> found.getId().equalsIgnoreCase(id)
                                || found.getDisplayName().equalsIgnoreCase(wanted))
                        .toList());
    }

    private static CommandFailedException notFound(
            String wanted, List<String> pools, List<ListInstalledApplicationsResponse> lists) {
        String where = (pools.size() == 1 ? "pool " : "pools ")
                + pools.stream().map(Wording::id).collect(Collectors.joining(", "));
        if (lists.stream().allMatch(list -> list.getAnsweredHostCount() == 0)) {
            return failure(
                    ExitCode.NOT_FOUND,
                    wanted,
                    "no host of " + where + " reported its applications",
                    "use --command-line instead");
        }
        List<InstalledApplication> similar = lists.stream()
                .flatMap(list -> list.getApplicationsList().stream())
                .filter(found -> resembles(lowerCase(wanted), found))
                .toList();
        return failure(
                ExitCode.NOT_FOUND,
                wanted,
                "it is not installed in " + where,
                similar.isEmpty()
                        ? "see 'usher pool applications " + Wording.id(pools.get(0)) + "'"
                        : "did you mean " + ids(similar) + "?");
    }

    private static boolean resembles(String wanted, InstalledApplication found) {
        List<String> names = List.of(lowerCase(found.getId()), lowerCase(found.getDisplayName()));
        List<String> longWords = names.stream()
                .flatMap(name -> Stream.of(name.split("[ ._-]")))
                .filter(word -> word.length() > 4)
                .toList();
        return names.stream().anyMatch(name -> name.contains(wanted))
                || SpellingSuggestions.closest(wanted, names)
                        .or(() -> SpellingSuggestions.closest(wanted, longWords))
                        .isPresent();
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static String ids(List<InstalledApplication> applications) {
        return applications.stream()
                .map(InstalledApplication::getId)
                .distinct()
                .limit(MAX_SUGGESTIONS)
                .collect(Collectors.joining(", "));
    }

    private static CommandFailedException failure(ExitCode exit, String wanted, String why, String toDo) {
        return new CommandFailedException(exit, "cannot publish application \"" + wanted + "\"", why, toDo);
    }

    /** Returns the icon as a data URL; empty if there is none, which is no reason not to publish. */
    String icon(InstalledApplication application) {
        if (application.getIconHost().isEmpty()) {
            return "";
        }
        try {
            return broker.call(
                            ApplicationServiceGrpc.getGetApplicationIconMethod(),
                            GetApplicationIconRequest.newBuilder()
                                    .setHost(application.getIconHost())
                                    .setApplication(application.getId())
                                    .build())
                    .getIcon();
        } catch (CallFailedException e) {
            warn("Could not read the icon, so the default is used: " + FailureText.why(e.details()));
            return "";
        }
    }

    /**
     * Warns of hosts that cannot start a resource. Never fails: the change has been made.
     *
     * @param application id of the installed application that it starts; empty if unknown
     */
    void check(Resource resource, String application) {
        if (resource.getKind() != Resource.Kind.KIND_APPLICATION) {
            return;
        }
        CheckApplicationRequest request = CheckApplicationRequest.newBuilder()
                .addAllPools(resource.getPoolsList())
                .setCommandLine(resource.getCommandLine())
                .setApplication(application)
                .addAllRequiredLabels(resource.getRequiredLabelsList())
                .build();
        try {
            broker.call(ApplicationServiceGrpc.getCheckApplicationMethod(), request, CHECK_TIMEOUT)
                    .getWarningsList()
                    .forEach(this::warn);
        } catch (CallFailedException e) {
            warn("Could not check the hosts: " + FailureText.why(e.details()));
        }
    }

    private void warn(String warning) {
        stderr.accept("warning: " + warning);
    }
}
