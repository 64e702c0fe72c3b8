/** What changes for a site when every protection begins to hold. */
package io.usher.core.decide.upgrade;
