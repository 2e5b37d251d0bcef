<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Closure;
use Illuminate\Http\Exceptions\HttpResponseException;
use Pogod\Dashboard\Refusal;

/**
 * A refusal: a problem document as the node writes them, or plain text for a browser that wants a page.
 *
 * @internal
 */
final class Problem
{
    /** Ends the request, without a report in the application's log. */
    public static function raise(int $status, string $detail): never
    {
        $refusal = new Refusal($status, $detail);

        throw new HttpResponseException(request()->expectsJson() ? $refusal->asProblem() : $refusal->asText());
    }

    /** Returns what the step returns, or ends the request with its Refusal. */
    public static function unlessRefused(Closure $step): mixed
    {
        try {
            return $step();
        } catch (Refusal $e) {
            // @mago-expect analysis:possibly-invalid-argument pogod's exceptions have numbers as codes
            self::raise($e->getCode(), $e->getMessage());
        }
    }
}
