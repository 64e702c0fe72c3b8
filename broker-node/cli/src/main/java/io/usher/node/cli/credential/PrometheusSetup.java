package io.usher.node.cli.credential;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.node.config.Address;
import io.usher.node.siteconfig.section.MonitoringSection;
import io.usher.proto.v1.CredentialBundle;
import io.usher.proto.v1.GetSiteConfigRequest;
import io.usher.proto.v1.SiteConfigSection;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What Prometheus needs besides a credential: an open port and a scrape configuration.
 *
 * @param section the site's settings for metrics
 */
record PrometheusSetup(SiteConfigSection section) {

    static PrometheusSetup read(BrokerClient broker) {
        var response =
                broker.call(SiteConfigServiceGrpc.getGetSiteConfigMethod(), GetSiteConfigRequest.getDefaultInstance());
        return new PrometheusSetup(response.getConfig().getSectionsList().stream()
                .filter(section -> section.getId().equals(new MonitoringSection().id()))
                .findFirst()
                .orElseGet(SiteConfigSection::getDefaultInstance));
    }

    /** Writes the scrape configuration, opens the port if it is closed, and says what is left to do. */
    void complete(BrokerClient broker, Path directory, CredentialBundle bundle, Consumer<String> notes)
            throws IOException {
        Optional<Integer> configured = section.getSettingsList().stream()
                .filter(setting -> setting.getKey().equals(MonitoringSection.PORT.name()))
                .flatMap(setting -> setting.getValuesList().stream())
                .map(Integer::valueOf)
                .findFirst();
        int port = configured.orElse(MonitoringSection.STANDARD_PORT);
        String folder = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        String text = scrapeConfiguration(folder, bundle, port);
        Path file = directory.resolve("scrape-config.yml");
        // Not through a link, since the directory may belong to Prometheus.
        Files.deleteIfExists(file);
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        if (configured.isEmpty()) {
            open(broker, port);
            notes.accept("Set monitoring.port: the brokers serve metrics on port " + port + ".");
        }
        section.getMachinesList()
                .forEach(machine -> notes.accept("warning: check the target of broker "
                        + Wording.id(machine.getMachine()) + ": " + machine.getDetail()));
        notes.accept("Put the directory beside prometheus.yml, owned by the user that runs Prometheus.");
        notes.accept("Then add this job, which is also in scrape-config.yml, and reload Prometheus:\n");
        notes.accept(text.stripTrailing());
    }

    private static void open(BrokerClient broker, int port) {
        UpdateSiteConfigRequest request = UpdateSiteConfigRequest.newBuilder()
                .addChanges(SiteConfigValue.newBuilder()
                        .setKey(MonitoringSection.PORT.name())
                        .addValues(Integer.toString(port)))
                // The credential has used the id of --request-id.
                .setRequestId(UUID.randomUUID().toString())
                .build();
        try {
            broker.call(SiteConfigServiceGrpc.getUpdateSiteConfigMethod(), request);
        } catch (CallFailedException e) {
            throw new CommandFailedException(
                    ExitCode.PARTLY_DONE,
                    "the files are written, but the metrics port was not opened",
                    String.valueOf(e.getMessage()),
                    "run 'usher site config set monitoring.port=" + port + "'");
        }
    }

    /** Prometheus resolves the paths against the directory of its configuration. */
    private static String scrapeConfiguration(String folder, CredentialBundle bundle, int port) {
        String targets = bundle.getApiAddressesList().stream()
                .map(api -> "'" + new Address(Address.parse(api).host(), port) + "'")
                .collect(Collectors.joining(", "));
        return """
                scrape_configs:
                  - job_name: usher-%1$s
                    scheme: https
                    tls_config:
                      ca_file: '%2$s/ca.crt'
                      cert_file: '%2$s/client.crt'
                      key_file: '%2$s/client.key'
                    static_configs:
                      - targets: [%3$s]
                """.formatted(bundle.getSite(), folder.replace("'", "''"), targets);
    }
}
