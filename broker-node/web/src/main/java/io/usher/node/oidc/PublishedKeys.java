package io.usher.node.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the key set of an issuer. Skips keys of unknown types, curves and forms, as section 5 of RFC 7517 asks: issuers
 * publish keys for newer clients beside those for all.
 */
final class PublishedKeys {

    private static final Logger LOG = LoggerFactory.getLogger(PublishedKeys.class);

    private PublishedKeys() {}

    /** @throws ParseException if it is not a key set, or none of its keys can be used */
    static JWKSet parse(String text) throws ParseException {
        Map<String, Object>[] published = JSONObjectUtils.getJSONObjectArray(JSONObjectUtils.parse(text), "keys");
        if (published == null) {
            throw new ParseException("expected a key set with the member 'keys'", 0);
        }
        List<JWK> keys = new ArrayList<>();
        String problem = "";
        for (Map<String, Object> key : published) {
            try {
                keys.add(JWK.parse(key));
            } catch (ParseException | RuntimeException e) {
                // For some values the library throws an exception that it does not declare.
                problem = String.valueOf(e.getMessage());
                LOG.debug("skipping a key of the issuer: {}", problem);
            }
        }
        if (keys.isEmpty() && published.length > 0) {
            throw new ParseException("none of its " + published.length + " keys can be used: " + problem, 0);
        }
        return new JWKSet(keys).toPublicJWKSet();
    }
}
