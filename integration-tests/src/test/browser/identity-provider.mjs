// A certified OpenID Connect provider, oidc-provider, with one confidential client. Its own pages load fonts from the
// internet, so they are replaced.
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

const FORM = `<!doctype html><title>Provider</title><form method="post">
<input id="username" name="username"><button id="sign-in">Sign in</button></form>`;

const HOUR = 3600;

/**
 * @typedef {object} Setup
 * @property {string} issuer
 * @property {string} portal its address, with a slash at the end
 * @property {string} secret of the client "usher"
 * @property {Record<string, object>} accounts the claims of each subject
 */

/** @type {(setup: Setup) => object} */
const configuration = ({ portal, secret, accounts }) => ({
  clients: [{
    client_id: "usher",
    client_secret: secret,
    redirect_uris: [`${portal}oidc/callback`],
    post_logout_redirect_uris: [portal]
  }],
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  cookies: { keys: [secret] },
  claims: { email: ["email", "email_verified"], groups: ["groups"] },
  // Puts the claims into the ID token, as Keycloak does. Those that an account lacks are asked for at UserInfo.
  conformIdTokenClaims: false,
  ttl: { AccessToken: HOUR, Grant: HOUR, IdToken: HOUR, Interaction: HOUR, Session: HOUR },
  findAccount: (context, sub) => ({ accountId: sub, claims: () => ({ sub, ...accounts[sub] }) }),
  loadExistingGrant: grantWithoutConsent,
  renderError(context, error) {
    context.body = JSON.stringify(error);
  },
  features: {
    devInteractions: { enabled: false },
    rpInitiatedLogout: {
      logoutSource(context, form) {
        context.body = `<!doctype html>${form}<button form="op.logoutForm" name="logout" value="yes">Leave</button>`;
      }
    }
  }
});

/** @type {(context: any) => Promise<object>} */
async function grantWithoutConsent({ oidc }) {
  const grant = new oidc.provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId });
  grant.addOIDCScope("openid email groups");
  await grant.save();
  return grant;
}

/**
 * Runs a story while the provider listens. Its form signs in the subject that is typed into it.
 * @param {Setup} setup
 * @param {() => Promise<void>} story
 */
export async function withProvider(setup, story) {
  const provider = new Provider(setup.issuer, configuration(setup));
  const protocol = provider.callback();
  const server = createServer(async (request, response) => {
    if (!request.url.startsWith("/interaction/")) {
      await protocol(request, response);
    } else if (request.method === "POST") {
      const accountId = new URLSearchParams(await text(request)).get("username");
      await provider.interactionFinished(request, response, { login: { accountId } });
    } else {
      response.setHeader("content-type", "text/html").end(FORM);
    }
  }).listen(Number(new URL(setup.issuer).port), "127.0.0.1");
  await once(server, "listening");
  try {
    await story();
  } finally {
    server.close().closeAllConnections();
  }
}
