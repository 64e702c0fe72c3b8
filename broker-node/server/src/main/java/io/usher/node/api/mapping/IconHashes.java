package io.usher.node.api.mapping;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.hash.Hashing;
import io.usher.core.model.resource.PngDataUrl;
import io.usher.proto.v1.UserResource;
import java.nio.charset.StandardCharsets;

/** Names PNG icons by their hashes, since every open portal page asks for its list again and again. Thread-safe. */
public final class IconHashes {

    /** By identity, so an entry goes when the state has dropped its icon. */
    private final LoadingCache<String, String> hashes = CacheBuilder.newBuilder()
            .weakKeys()
            .build(CacheLoader.from(icon ->
                    Hashing.sha256().hashString(icon, StandardCharsets.UTF_8).toString()));

    /** Replaces a PNG icon by its hash. */
    public UserResource.Builder replace(UserResource.Builder resource) {
        String icon = resource.getIcon();
        return icon.startsWith(PngDataUrl.PREFIX)
                ? resource.clearIcon().setIconSha256(hashes.getUnchecked(icon))
                : resource;
    }
}
