<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

/** The servers of a measurement, and how PHP reaches them. */
enum Way: string
{
    case Extension = 'extension';
    case Http = 'HTTP';
    case Hosted = 'hosted';
    case OneNode = 'one node';
    case ThreeNodes = 'three nodes';
    case Peer = 'peer';
    case PeerOverTcp = 'peer over TCP';
    case PeerWithReplicas = 'peer with two replicas';

    public function isPeer(): bool
    {
        return str_starts_with($this->value, 'peer');
    }

    /** The Redis that has the same kind of socket, and as many copies. */
    public function redis(): self
    {
        return match ($this) {
            self::Http => self::PeerOverTcp,
            self::ThreeNodes => self::PeerWithReplicas,
            default => self::Peer,
        };
    }
}
