<?php

declare(strict_types=1);

namespace Pogod\Laravel\Current;

use Pogod\Steps;
use WeakMap;

/**
 * The steps of jobs that run without pogod. The key is the driver's job, or the handler itself if no driver runs it.
 *
 * @internal
 */
final class LocalSteps
{
    /** @var WeakMap<object, Steps>|null */
    private static ?WeakMap $byJob = null;

    public static function of(object $job): ?Steps
    {
        return self::$byJob[$job] ?? null;
    }

    public static function set(object $job, Steps $steps): void
    {
        self::$byJob ??= new WeakMap();
        self::$byJob[$job] = $steps;
    }
}
