package io.usher.node.cli.option;

import io.usher.proto.v1.DomainAlias;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.UserDomains;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** What the domains of users mean. */
public final class UserDomainOptions {

    @Option(
            names = "--user-domains",
            paramLabel = "RULE",
            converter = WordConverter.Domains.class,
            completionCandidates = WordConverter.Domains.class,
            description = "Whether vera, CORP\\vera and vera@corp.example are one user: ${COMPLETION-CANDIDATES}."
                    + " Keep domains if people in different domains share a name.")
    private Optional<UserDomains> userDomains = Optional.empty();

    @Option(
            names = "--domain-alias",
            paramLabel = "ALIAS=DOMAIN,...",
            split = ",",
            hideParamSyntax = true,
            converter = Converter.class,
            description = "Aliases of domains, if domains are kept, as in CORP=corp.example; =corp.example sets"
                    + " the domain of users without one. Replaces all aliases.")
    private List<DomainAlias> aliases = List.of();

    @Option(names = "--no-domain-aliases", description = "Remove all aliases of domains.")
    private boolean noAliases;

    /** Sets the given fields. Dropping domains also clears their aliases. */
    public Fields fill(Fields fields, Site.Builder site) {
        boolean areForgotten = noAliases || userDomains.equals(Optional.of(UserDomains.USER_DOMAINS_DROP));
        Optional<List<DomainAlias>> given = Optional.of(aliases).filter(list -> !list.isEmpty());
        return fields.set("user_domains", userDomains, site::setUserDomains)
                .set(
                        "domain_aliases",
                        given.or(() -> areForgotten ? Optional.of(List.of()) : Optional.empty()),
                        site::addAllDomainAliases);
    }

    /** Two names of a domain, {@code ALIAS=DOMAIN}. */
    static final class Converter implements ITypeConverter<DomainAlias> {

        @Override
        public DomainAlias convert(String value) {
            int equal = value.indexOf('=');
            if (equal < 0 || equal == value.length() - 1) {
                throw new TypeConversionException("expected ALIAS=DOMAIN, found '" + value + "'");
            }
            return DomainAlias.newBuilder()
                    .setAlias(value.substring(0, equal))
                    .setDomain(value.substring(equal + 1))
                    .build();
        }
    }
}
