/** Access to package-private parts of the Ratis server; each class repairs one defect of Ratis. */
@NullMarked
package org.apache.ratis.server.impl;

import org.jspecify.annotations.NullMarked;
