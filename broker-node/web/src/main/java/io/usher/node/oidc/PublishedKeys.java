package io.usher.node.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import java.util.ArrayList;
import java.util.List;
import net.minidev.json.JSONObject;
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
    static JWKSet parse(JSONObject set) throws ParseException {
        List<Object> published = JSONObjectUtils.getList(set, "keys");
        List<JWK> keys = new ArrayList<>();
        String problem = "";
        for (Object key : published) {
            try {
                keys.add(JWK.parse((JSONObject) key));
            } catch (java.text.ParseException | RuntimeException e) {
                // For some values the library throws an exception that it does not declare.
                problem = String.valueOf(e.getMessage());
                LOG.debug("skipping a key of the issuer: {}", problem);
            }
        }
        if (keys.isEmpty() && !published.isEmpty()) {
            throw new ParseException("none of its " + published.size() + " keys can be used: " + problem);
        }
        return new JWKSet(keys).toPublicJWKSet();
    }
}
