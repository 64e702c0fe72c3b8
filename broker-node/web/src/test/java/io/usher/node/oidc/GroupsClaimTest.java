package io.usher.node.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every shape in which providers send groups is understood, or refused with the cause. */
class GroupsClaimTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            groups             | {"groups": ["/ext/acme", "/ext"]}             | /ext/acme;/ext;ext;acme
            groups             | {"groups": ["/in~/out"]}                      | /in~/out;in/out
            groups             | {"groups": "Domain Users"}                    | Domain Users
            groups             | {"groups": "CN=Sales,DC=corp"}                | CN=Sales,DC=corp;Sales
            groups             | {"groups": ["Sales, EMEA", 42]}               | Sales, EMEA;42
            realm_access.roles | {"realm_access": {"roles": ["staff"]}}        | staff
            access.a.b.roles   | {"access": {"a.b": {"roles": ["staff"]}}}     | staff
            https://a.example/ | {"https://a.example/": ["staff"]}             | staff
            roles              | {"roles": {"staff": {"271": "corp.example"}}} | staff
            """)
    void reads(String claim, String token, String groups) throws Exception {
        assertThat(String.join(";", GroupsClaim.of(JWTClaimsSet.parse(token), claim)))
                .isEqualTo(groups);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"roles": ["staff"]}               | such as groups.roles
            {"portal": {"roles": ["staff"]}}   | an object
            [{"value": "7", "display": "ext"}] | not a name
            [["staff"]]                        | not a name
            [null]                             | not a name
            true                               | not a name
            "staff,ext"                        | looks like several
            "[ext]"                            | looks like several
            """)
    void refuses(String value, String cause) throws Exception {
        JWTClaimsSet token = JWTClaimsSet.parse("{\"groups\": " + value + "}");

        assertThatThrownBy(() -> GroupsClaim.of(token, "groups"))
                .isInstanceOf(TokenException.class)
                .hasMessageContaining(cause);
    }
}
