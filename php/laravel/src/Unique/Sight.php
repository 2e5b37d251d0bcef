<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Cache\Lock;
use Pogod\Laravel\Cache\PogodLock;

/**
 * What one look at a unique job's lock in pogod has shown. It spares most dispatches all other calls for that lock.
 *
 * @internal
 */
enum Sight
{
    /** Another job has the lock. */
    case Duplicate;

    /** The lock seems free, and a push could take it. */
    case Free;

    /** Only a try to take the lock can tell, or it is in another store. */
    case Unclear;

    public static function of(Lock $lock): self
    {
        if (!$lock instanceof PogodLock) {
            return self::Unclear;
        }

        $seen = $lock->look(ProvisionalLock::MARKS);
        if ($seen['owner'] === '') {
            return $seen['with_push'] ? self::Free : self::Unclear;
        }

        $mayLackJob = $seen['marked']
            || LockAge::takenAt($seen['owner']) < $seen['restored_at']
            || (new PendingPush($seen['owner']))->isAbandoned();

        return $mayLackJob ? self::Unclear : self::Duplicate;
    }
}
