<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Clock;
use Pogod\Attempts\Delivery;

/**
 * A job that this process has taken from its tray. Until it begins, the supervisor is the one to give it back.
 *
 * @internal
 */
final class TrayJob extends NextJob
{
    /** @param array<string, mixed> $message */
    public function __construct(
        private readonly Poller $poller,
        private readonly Tray $tray,
        private readonly array $message,
    ) {
        parent::__construct($message['queue'], Clock::now());
    }

    /** The tray was opened with the time-out. */
    public function begin(?float $timeout): ?Delivery
    {
        if (!$this->tray->begin($this->message['id'])) {
            return null;
        }
        $lease = new RemoteLease($this->poller, $this->message, $this->tray);

        return new Delivery($this->message, OpenAttempts::begin($lease));
    }

    public function giveBack(?float $patience): void
    {
        $this->tray->close();
    }
}
