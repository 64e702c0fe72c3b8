package io.usher.node.nla;

import com.google.protobuf.ByteString;

/** One authentication with Kerberos or NTLM, and the encryption that follows from it. For one thread at a time. */
interface Mechanism {

    ByteString firstToken();

    /** Takes the host's token, and returns the next one to send; empty for none. */
    ByteString nextToken(ByteString ofHost) throws NlaException;

    /** Whether the host has no more tokens to send. */
    boolean isEstablished();

    /** Whether it is the host that checks the password, once it has the last token. */
    boolean hostChecksPassword();

    ByteString seal(ByteString plain) throws NlaException;

    ByteString unseal(ByteString sealed) throws NlaException;
}
