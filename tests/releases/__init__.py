"""The released versions: their source trees and snapshots of their public interface."""
