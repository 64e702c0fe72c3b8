package io.usher.node.api.signin;

import io.usher.core.command.AdoptDomain;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import io.usher.node.api.call.Call;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.AccountDomain;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Passes the domain of a host's or portal's accounts on to the site, where that is news. */
public final class ReportedDomain {

    private ReportedDomain() {}

    public static CompletionStage<Void> adopt(Call call, AccountDomain reported) {
        Optional<SiteDomain> domain = SiteDomain.of(reported.getName(), reported.getShortName());
        if (domain.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return call.read(
                        Freshness.STALE,
                        view -> view.site()
                                .filter(site -> NameForm.of(site).distinct())
                                .filter(site -> !site.withDomainOr(domain).equals(site))
                                .isPresent())
                .thenCompose(isNews -> isNews.value()
                        ? call.submit(new AdoptDomain(domain.get()), "").thenAccept(committed -> {})
                        : CompletableFuture.completedFuture(null));
    }
}
