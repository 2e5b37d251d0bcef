<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;

/**
 * For middleware and the listeners of WorkerMessageHandledEvent: this attempt is over, but the message is not done. It
 * sleeps, waits for a signal, or is left to another worker.
 */
final class SuspendedStamp implements NonSendableStampInterface
{
}
