package io.usher.node.reference;

import static io.usher.node.reference.Markdown.code;
import static io.usher.node.reference.Markdown.text;

import io.usher.node.agent.config.AgentConfiguration;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.Option;
import io.usher.node.gateway.config.GatewayConfiguration;
import java.util.List;

/** Generates {@code configuration.md} from the option declarations. */
final class ConfigurationPage {
    private static final String INTRODUCTION = """
            Every configuration key of the [broker](#broker), the [agent](#agent) and the [gateway](#gateway). They
            apply to one process on one machine. Pools, resources and other settings of the whole site are changed with
            [commands](commands.md) or [settings files](../settings-files.md). Sign-in, mail and more can be set
            once for all machines, in the [site's configuration](../site-configuration.md).

            Set a key in the YAML file, as an environment variable or as a flag. A flag overrides the variable, and the
            variable overrides the file. A dot in a key stands for nesting, so `log.level` is:

            ```yaml
            log:
              level: info
            ```
            """;

    private final Markdown page = new Markdown("Configuration reference");

    String generate() {
        page.block(INTRODUCTION);
        program("Broker", "broker.yaml", new ServerConfiguration());
        program("Agent", "agent.yaml", new AgentConfiguration());
        program("Gateway", "gateway.yaml", new GatewayConfiguration());
        return page.toString();
    }

    private void program(String title, String file, Configuration<?> configuration) {
        page.heading(2, title)
                .block("Read by " + code("usher " + configuration.command()) + ". The service uses "
                        + code("/etc/usher/" + file) + ".\n" + code("usher config sample " + configuration.command())
                        + " prints a commented sample.")
                .table(
                        List.of("Key", "Default", "Description", "Flag and variable"),
                        configuration.options().stream()
                                .map(ConfigurationPage::row)
                                .toList());
    }

    private static List<String> row(Option<?> option) {
        String example = option.defaultText().isPresent() ? "" : " Example: " + code(option.example());
        return List.of(
                code(option.key()),
                option.defaultText()
                        .map(Markdown::code)
                        .orElse(option.need() == Option.Need.REQUIRED ? "required" : ""),
                text(String.join(" ", option.purpose())) + example,
                code(option.flag() + "=" + option.label()) + " " + code(option.variable()));
    }
}
