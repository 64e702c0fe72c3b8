package io.usher.node.api.gateway;

import io.usher.node.api.call.Call;
import io.usher.proto.v1.GatewayTestJob;
import io.usher.proto.v1.GatewayTestOutcome;
import io.usher.proto.v1.SiteConfigTestResult;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Relays tests of the site's configuration to gateways, which poll for them. Gateways go by their resource names. */
public interface GatewayTests {

    /** Returns a result for each gateway, before the call's deadline. */
    CompletionStage<List<SiteConfigTestResult>> run(Call call, GatewayTestJob test, List<String> gateways);

    /** Takes a gateway's outcomes, and returns the tests that still wait for it. */
    CompletionStage<List<GatewayTestJob>> exchange(Call call, String gateway, List<GatewayTestOutcome> outcomes);
}
