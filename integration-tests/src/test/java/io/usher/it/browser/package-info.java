/** Tests in a real Chromium. Their stories are Node scripts in {@code src/test/browser}. */
@NullMarked
package io.usher.it.browser;

import org.jspecify.annotations.NullMarked;
