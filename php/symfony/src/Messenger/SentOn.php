<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Symfony\Component\Messenger\Envelope;

/**
 * What Messenger has sent on of a message that it is yet to ack or reject, often through another transport.
 *
 * @internal
 */
final class SentOn
{
    /** The envelope of its next attempt. */
    public ?Envelope $retry = null;

    /** It was sent as a new message, as by a "skip" in messenger:failed:retry. */
    public bool $isSentAgain = false;

    /** @var array{string, string}|null the queue and id of its copy in a failure transport on pogod */
    public ?array $copy = null;

    /** Why such a transport has not taken the copy. */
    public ?string $refusal = null;

    /** The envelope names its attempt, so a WeakMap would keep both for ever. */
    public function takeRetry(): ?Envelope
    {
        $retry = $this->retry;
        $this->retry = null;

        return $retry;
    }
}
