<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;

/** On the envelope that dispatch() returns: the message was dropped, because another has its UniqueKeyStamp. */
final class DuplicateStamp implements NonSendableStampInterface
{
}
