<?php

declare(strict_types=1);

namespace App\Compare;

use Illuminate\Support\Facades\Auth;
use Illuminate\Support\Facades\Context;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Log;

/** What a job finds in its process, and may have been left by the job before. */
final class State
{
    public static ?string $property = null;

    /** How often this process has run the closure that it gives to once(). */
    public static function countOnce(): string
    {
        return once(fn () => self::$property = (string) ((int) self::$property + 1));
    }

    /** @return array<string, mixed> */
    public static function now(): array
    {
        return [
            'config' => config('shop'),
            'locale' => [app()->getLocale(), app('translator')->getLocale()],
            'time zone' => date_default_timezone_get(),
            'static property' => self::$property,
            'singleton' => app('a singleton')->getArrayCopy(),
            'scoped instance' => app('a scoped instance')->getArrayCopy(),
            'array cache' => cache()->store('array')->get('key'),
            'user' => Auth::hasUser() ? Auth::id() : null,
            'guard' => Auth::getDefaultDriver(),
            'database' => DB::getDefaultConnection(),
            'transactions' => DB::transactionLevel(),
            'query log' => [DB::logging(), count(DB::getQueryLog())],
            'has written' => DB::connection('replicated')->hasModifiedRecords(),
            'cache prefix' => cache()->getStore()->getPrefix(),
            'log context' => Log::sharedContext(),
            'context' => class_exists(Context::class) ? Context::all() : [],
            'global' => $GLOBALS['shop'] ?? null,
            'variables' => [getenv('SHOP'), $_ENV['SHOP'] ?? null, $_SERVER['SHOP'] ?? null],
            'ini' => [ini_get('precision'), ini_get('memory_limit')],
            'directory' => basename(getcwd()),
            'umask' => umask(),
        ];
    }
}
