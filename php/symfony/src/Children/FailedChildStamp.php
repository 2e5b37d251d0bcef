<?php

declare(strict_types=1);

namespace Pogod\Symfony\Children;

use Symfony\Component\Messenger\Stamp\StampInterface;

/**
 * Beside a FailedJobStamp: that job is a child, so its parent may retry it too. Transports store this class's name.
 *
 * @internal
 */
final class FailedChildStamp implements StampInterface
{
}
