<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Support\Defer\DeferredCallback;
use Illuminate\Support\Defer\DeferredCallbackCollection;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Framework\Internals;
use Pogod\Steps\FailedTry;
use Pogod\Steps\StepFailed;
use Throwable;
use WeakReference;

/**
 * To Laravel, a job that backs off in tryStep() has returned without an exception. This keeps it from taking the
 * failed try for a success.
 *
 * @internal
 */
final class Aftermath
{
    /** @var WeakReference<ExceptionHandler>|null the exception handler that knows of stand-ins */
    private static ?WeakReference $told = null;

    /** Returns $work, which takes back what it has given to defer() if it throws, unless that is to run always. */
    public static function withoutDeferred(Closure $work): Closure
    {
        return static function () use ($work): mixed {
            $before = self::deferred();
            try {
                return $work();
            } catch (Throwable $e) {
                self::takeBackDeferred($before);

                throw $e;
            }
        };
    }

    /** The real exception was reported in its try. A stand-in lacks what its class's own report() may read. */
    public static function reportNoStandIns(Throwable $thrown): void
    {
        if (!$thrown instanceof StepFailed && !FailedTry::isStandIn($thrown)) {
            return;
        }

        $handler = app()->bound(ExceptionHandler::class) ? app(ExceptionHandler::class) : null;
        if ($handler !== null && $handler !== self::$told?->get() && method_exists($handler, 'dontReportWhen')) {
            // @mago-expect analysis:invalid-property-assignment-value method_exists() has narrowed its type
            self::$told = WeakReference::create($handler);
            $handler->dontReportWhen(FailedTry::isStandIn(...));
        }
    }

    /** ThrottlesExceptions clears its count when the job returns. It gets a new limiter at its next call. */
    public static function keepThrottles(): void
    {
        $inert = new class () {
            public function clear(): void
            {
            }
        };

        foreach (Caller::objects() as $caller) {
            if ($caller instanceof ThrottlesExceptions) {
                rescue(static fn () => Internals::replaceLimiter($caller, $inert), report: false);
            }
        }
    }

    /** @param list<DeferredCallback> $before */
    private static function takeBackDeferred(array $before): void
    {
        $replaced = array_column($before, null, 'name');
        foreach (array_reverse(self::deferred(), preserve_keys: true) as $place => $callback) {
            if ($callback->always || in_array($callback, $before, true)) {
                continue;
            }
            $all = app(DeferredCallbackCollection::class);
            if (isset($replaced[$callback->name])) { // Laravel keeps only the last of a name
                $all[$place] = $replaced[$callback->name];
            } else {
                unset($all[$place]);
            }
        }
    }

    /** @return list<DeferredCallback> */
    private static function deferred(): array
    {
        $all = app()->resolved(DeferredCallbackCollection::class) ? app(DeferredCallbackCollection::class) : [];
        for ($list = [], $count = count($all); count($list) < $count;) {
            $list[] = $all[count($list)];
        }

        return $list;
    }
}
