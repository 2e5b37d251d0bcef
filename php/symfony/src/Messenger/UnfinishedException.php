<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;

/** A message fails with this when its handler has crashed, exited or timed out `max_unfinished` times in a row. */
final class UnfinishedException extends UnrecoverableMessageHandlingException
{
}
