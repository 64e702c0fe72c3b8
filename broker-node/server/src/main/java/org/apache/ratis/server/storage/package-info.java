/** Access to package-private parts of the Ratis storage; each class repairs one defect of Ratis. */
@NullMarked
package org.apache.ratis.server.storage;

import org.jspecify.annotations.NullMarked;
