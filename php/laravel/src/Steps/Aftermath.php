<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Support\Defer\DeferredCallbackCollection;
use Pogod\Laravel\Caller;
use Throwable;

/**
 * To Laravel, a job that backs off in tryStep() has returned without an exception. This keeps it from taking the
 * failed try for a success.
 *
 * @internal
 */
final class Aftermath
{
    /** Returns $work, which takes back what it has given to defer() if it throws. */
    public static function withoutDeferred(Closure $work): Closure
    {
        return static function () use ($work): mixed {
            $before = self::deferred();
            try {
                return $work();
            } catch (Throwable $e) {
                foreach (array_reverse(self::deferred(), preserve_keys: true) as $place => $callback) {
                    if (!in_array($callback, $before, true)) {
                        app(DeferredCallbackCollection::class)->offsetUnset($place);
                    }
                }

                throw $e;
            }
        };
    }

    /** ThrottlesExceptions clears its count when the job returns. It gets a new limiter at its next call. */
    public static function keepThrottles(): void
    {
        $inert = new class () {
            public function clear(): void
            {
            }
        };

        foreach (array_column(Caller::frames(), 'object') as $caller) {
            if ($caller instanceof ThrottlesExceptions) {
                // @mago-expect analysis:non-existent-property call() binds the closure to another object
                rescue(fn () => (fn () => $this->limiter = $inert)->call($caller), report: false);
            }
        }
    }

    /** @return list<object> */
    private static function deferred(): array
    {
        $all = app()->resolved(DeferredCallbackCollection::class) ? app(DeferredCallbackCollection::class) : [];
        for ($list = [], $count = count($all); count($list) < $count;) {
            $list[] = $all[count($list)];
        }

        return $list;
    }
}
