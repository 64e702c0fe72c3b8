package io.usher.node.gateway.config;

import io.usher.node.config.option.Option;
import io.usher.node.config.option.Settings;
import io.usher.node.gateway.directory.DirectorySyntax;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.tls.BrowserKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds settings of the portal that are well-formed, but with which hardly anybody can sign in. They are no errors,
 * since the gateway's other ports and sign-in methods work.
 */
final class PortalDoubts {
    private final Settings settings;
    private final List<String> found = new ArrayList<>();

    private PortalDoubts(Settings settings) {
        this.settings = settings;
    }

    static List<String> of(Settings settings) {
        PortalDoubts doubts = new PortalDoubts(settings);
        doubts.checkSignIn();
        new PortalConfiguration(settings)
                .config()
                .flatMap(PortalConfig::tls)
                .filter(tls -> tls.ownNames().isEmpty())
                .ifPresent(tls -> doubts.checkKey(tls.certificate(), tls.key()));
        return doubts.found;
    }

    private void checkSignIn() {
        add(PortalOptions.ISSUER, settings.find(PortalOptions.ISSUER).flatMap(OidcSettings::issuerProblem));
        settings.find(PortalOptions.SERVERS)
                .orElse(List.of())
                .forEach(server -> add(PortalOptions.SERVERS, DirectorySyntax.portProblem(server)));
        for (Option<String> name : List.of(PortalOptions.BASE, PortalOptions.SEARCH_ACCOUNT, PortalOptions.BIND_AS)) {
            add(name, settings.find(name).flatMap(DirectorySyntax::nameProblem));
        }
    }

    private void checkKey(Path certificate, Path key) {
        try {
            BrowserKeys.problem(certificate, key)
                    .ifPresent(problem -> found.add("the portal presents " + certificate + ", but " + problem));
        } catch (IOException | GeneralSecurityException e) {
            found.add("cannot check the key of the portal's certificate: " + e.getMessage());
        }
    }

    private void add(Option<?> option, Optional<String> problem) {
        problem.ifPresent(text -> found.add(option.key() + " " + text));
    }
}
