package io.usher.node.gateway.portal;

import io.nayuki.qrcodegen.QrCode;
import io.usher.client.SiteClient;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.gateway.site.PortalSettings;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.CreateChallengeRequest;
import io.usher.proto.v1.EnrollSecondFactorRequest;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.GetSecondFactorOptionsRequest;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.VerifySecondFactorRequest;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Passes a second factor between the browser and the brokers, which verify it. Thread-safe. */
record FactorRoutes(SiteClient brokers, SignInCookies cookies, PortalSettings settings) {

    private static final Map<String, CreateChallengeRequest.Purpose> PURPOSES = Map.of(
            "enroll-totp", CreateChallengeRequest.Purpose.PURPOSE_ENROLL_TOTP,
            "enroll-passkey", CreateChallengeRequest.Purpose.PURPOSE_ENROLL_PASSKEY,
            "verify-passkey", CreateChallengeRequest.Purpose.PURPOSE_VERIFY_PASSKEY);

    /** The blank modules that scanners need around a QR code. */
    private static final int QUIET_ZONE = 4;

    void addTo(Router router) {
        router.post("/api/factor/options").handler(Replies.json(withClient(this::options)));
        router.post("/api/factor/challenge").handler(Replies.json(withClient(this::challenge)));
        router.post("/api/factor/verify").handler(Replies.json(withClient(this::verify)));
        router.post("/api/factor/enroll").handler(Replies.json(withClient(this::enroll)));
        router.post("/api/factor/cancel")
                .handler(Replies.json(exchange -> cookies.signOut(exchange).map(JsonObject.of())));
    }

    private Function<Exchange, Future<JsonObject>> withClient(
            BiFunction<Exchange, FactorClient, Future<JsonObject>> route) {
        return exchange -> exchange.after(settings.awaitAccepted())
                .compose(accepted -> route.apply(exchange, client(exchange, accepted)));
    }

    private FactorClient client(Exchange exchange, Set<SignIn.Method> accepted) {
        return FactorClient.newBuilder()
                .addAllAcceptedMethods(accepted)
                .setToken(cookies.token(exchange))
                .setAddress(exchange.client().getHostAddress())
                .setOrigin(exchange.origin())
                .setLinkSecret(exchange.optionalText("link").orElse(""))
                .build();
    }

    private Future<JsonObject> options(Exchange exchange, FactorClient client) {
        GetSecondFactorOptionsRequest request =
                GetSecondFactorOptionsRequest.newBuilder().setClient(client).build();
        return exchange.after(brokers.callAsync(SecondFactorServiceGrpc.getGetSecondFactorOptionsMethod(), request))
                .map(found -> JsonObject.of(
                        "user", found.getUser(),
                        "needed", found.getNeeded(),
                        "hasTotp", found.getHasTotp(),
                        "hasPasskey", found.getHasPasskey(),
                        "mayEnroll", found.getMayEnroll(),
                        "passkeysPossible", found.getPasskeysPossible()));
    }

    private Future<JsonObject> challenge(Exchange exchange, FactorClient client) {
        CreateChallengeRequest request = CreateChallengeRequest.newBuilder()
                .setClient(client)
                .setPurpose(Optional.ofNullable(PURPOSES.get(exchange.text("purpose")))
                        .orElseThrow(() -> PortalException.malformed("a known purpose")))
                .build();
        return exchange.after(brokers.callAsync(SecondFactorServiceGrpc.getCreateChallengeMethod(), request))
                .map(found -> found.getTotpUri().isEmpty()
                        ? new JsonObject(found.getPasskeyOptions())
                        : JsonObject.of(
                                "secret",
                                found.getTotpSecret(),
                                "link",
                                found.getTotpUri(),
                                "image",
                                image(found.getTotpUri())));
    }

    /** Returns the QR code of a text as a data URL. */
    private static String image(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.LOW);
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                if (code.getModule(x, y)) {
                    path.append('M')
                            .append(x + QUIET_ZONE)
                            .append(' ')
                            .append(y + QUIET_ZONE)
                            .append("h1v1h-1z");
                }
            }
        }
        int size = code.size + 2 * QUIET_ZONE;
        String svg = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 " + size + " " + size
                + "' shape-rendering='crispEdges'><rect width='100%' height='100%' fill='#fff'/><path d='" + path
                + "'/></svg>";
        return "data:image/svg+xml;base64," + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8));
    }

    private Future<JsonObject> verify(Exchange exchange, FactorClient client) {
        VerifySecondFactorRequest request = VerifySecondFactorRequest.newBuilder()
                .setClient(client)
                .setCode(code(exchange))
                .setPasskey(exchange.optionalText("passkey").orElse(""))
                .build();
        return exchange.after(brokers.callAsync(SecondFactorServiceGrpc.getVerifySecondFactorMethod(), request))
                .map(verdict -> accepted(verdict.getAccepted(), request.getPasskey()));
    }

    private Future<JsonObject> enroll(Exchange exchange, FactorClient client) {
        EnrollSecondFactorRequest request = EnrollSecondFactorRequest.newBuilder()
                .setClient(client)
                .setCode(code(exchange))
                .setPasskey(exchange.optionalText("passkey").orElse(""))
                .build();
        return exchange.after(brokers.callAsync(SecondFactorServiceGrpc.getEnrollSecondFactorMethod(), request))
                .map(verdict -> accepted(verdict.getAccepted(), request.getPasskey()));
    }

    /** Apps show a code in two groups. */
    private static String code(Exchange exchange) {
        return exchange.optionalText("code").orElse("").replace(" ", "");
    }

    private static JsonObject accepted(boolean isAccepted, String passkey) {
        if (!isAccepted) {
            throw passkey.isEmpty()
                    ? new PortalException(401, GatewayReason.WRONG_CODE, "the code is wrong or was used before")
                    : new PortalException(
                            401, GatewayReason.WRONG_PASSKEY, "the passkey does not answer the open challenge");
        }
        return JsonObject.of();
    }
}
