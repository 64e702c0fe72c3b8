/**
 * The client side of Network Level Authentication (NLA): CredSSP (MS-CSSP) with Kerberos or NTLMv2 (MS-NLMP), and the
 * steps of RDP that come before it.
 */
@NullMarked
package io.usher.node.nla;

import org.jspecify.annotations.NullMarked;
