package io.usher.node.api.agent;

import com.google.protobuf.ByteString;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.Names;
import io.usher.node.config.Address;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.PasswordSignIn;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import java.util.Optional;

/**
 * Decides what a portal may ask of a session's host.
 *
 * @param verifiedHost the session's host, if it is agentless
 * @param signIn the live sign-in that the portal has shown, if it has shown one
 * @param isFromSamePool whether a host in the pool of the session's host accepted the password of that sign-in
 */
record LogonPermit(
        Optional<Session> found,
        Optional<Host> verifiedHost,
        Optional<SignIn> signIn,
        boolean isFromSamePool,
        NameForm names) {

    static LogonPermit of(BrokerView view, SessionId session, Optional<SignIn> signIn) {
        Optional<Session> found = view.session(session);
        Optional<PoolId> asked = found.map(Session::host).flatMap(view::host).map(Host::pool);
        Optional<PoolId> vouching = signIn.flatMap(known -> known.claims().host())
                .flatMap(view::host)
                .map(Host::pool);
        return new LogonPermit(
                found,
                found.map(Session::host)
                        .flatMap(view::host)
                        .filter(host -> host.settings().agentlessAddress().isPresent()),
                signIn,
                vouching.isPresent() && vouching.equals(asked),
                view.names());
    }

    /** Returns the session, if it can be entered. */
    Session session(SessionId id) {
        Detail named = new Detail("session", id.toString());
        Session session = found.filter(known -> known.state() != SessionState.ENDED)
                .orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_SESSION_NOT_FOUND, named));
        if (session.isLoggingOff()) {
            throw ApiException.of(ErrorReason.ERROR_REASON_SESSION_ENDING, named);
        }
        return session;
    }

    /** Returns the question for the host, with no more of the request than the host needs; or refuses the request. */
    Question question(Session session, PrepareLogonRequest request) {
        PrepareLogonRequest.Builder asked = PrepareLogonRequest.newBuilder()
                .setSession(request.getSession())
                .setFence(request.getFence())
                .setOneTimePassword(request.getOneTimePassword());
        if (signIn.isEmpty()) {
            throw refusal("the request names none");
        }
        if (!names.isSame(signIn.get().user(), session.user())) {
            throw refusal("the sign-in belongs to another user");
        }
        // The session may have another spelling, under which the host has another account.
        Question.Builder question =
                Question.newBuilder().setUser(signIn.get().user().value());
        SignInMethod method = signIn.get().claims().method();
        boolean isTrusted = isTrusted(method);
        if (request.getOneTimePassword() && !isTrusted) {
            throw refusal("neither a certificate nor a host of another pool can vouch for the account");
        }
        if (method == SignInMethod.HOST_ACCOUNT || method == SignInMethod.DIRECTORY) {
            question.setPasswordSignIn(PasswordSignIn.newBuilder()
                    .setId(signIn.get().id().toString())
                    .setTrusted(isTrusted));
            asked.setPassword(isTrusted ? "" : request.getPassword());
        }
        return question.setPrepareLogon(asked).build();
    }

    /**
     * Returns the answer for the portal. Any gateway may answer for an agentless host, so whatever decides who gets the
     * password comes from the site's own records.
     */
    PrepareLogonResponse checked(PrepareLogonResponse answer) {
        if (verifiedHost.isEmpty()) {
            return answer;
        }
        Host host = verifiedHost.get();
        return PrepareLogonResponse.newBuilder()
                .setAccount(found.orElseThrow().user().value())
                .setHostName(Address.parse(host.settings().agentlessAddress().orElseThrow())
                        .host())
                .setHostToVerify(Names.of(host.id()))
                .setCertificateSha256(host.trust()
                        .map(trust -> ByteString.fromHex(trust.trusted().certificate()))
                        .orElse(answer.getCertificateSha256()))
                .build();
    }

    /** Whether the sign-in shows who owns the account on the session's host. */
    private boolean isTrusted(SignInMethod method) {
        return switch (method) {
            case DIRECTORY, OPENID_CONNECT -> true;
            case HOST_ACCOUNT -> isFromSamePool;
            // A certificate identifies a staff member, not the owner of the host account with the same name.
            case CALLER -> false;
        };
    }

    private static ApiException refusal(String why) {
        return ApiException.of(ErrorReason.ERROR_REASON_SIGN_IN_REQUIRED, new Detail("detail", why));
    }
}
