package io.usher.node.agent.load;

/** The load source for a host that cannot be measured. Reports it as idle, so that only its sessions count. */
public final class UnknownLoadSource implements LoadSource {

    @Override
    public LoadSample sample() {
        return new LoadSample(0, 0, 0, 1);
    }
}
