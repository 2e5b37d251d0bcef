<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Code;
use Pogod\Http\Lost;
use Pogod\Http\Refused;
use Pogod\Http\Unsent;
use RuntimeException;

/**
 * A remote worker could not find out whether there is a job, or could not accept it.
 *
 * @internal
 */
final class PollFailed extends RuntimeException
{
    /** @param bool $isPermanent waiting does not help: somebody has to change a setting */
    public function __construct(string $why, int $code = Code::UNAVAILABLE, public readonly bool $isPermanent = false)
    {
        parent::__construct("pogod could not give this worker a job: $why", $code);
    }

    /** @param bool $hasWorked a poll was answered before; a proxy may say 404 while it has no node */
    public static function of(Refused|Unsent|Lost $e, bool $hasWorked): self
    {
        if ($e instanceof Refused) {
            // @mago-expect analysis:possibly-invalid-argument pogod's exceptions have numbers as codes
            return new self($e->getMessage(), $e->getCode());
        }

        if ($e instanceof Unsent && $e->refusesToken()) {
            $advice = '. POGOD_TOKEN must be a token of the node with the role app.'
                . ($e->isOfProxy ? ' This refusal may also be that of a proxy or a firewall.' : '');

            return new self($e->getMessage() . $advice, isPermanent: true);
        }

        $advice = match ($e->getCode()) {
            Unsent::BAD_SETTING => '',
            301, 302, 307, 308, 400, 404, 405
                => $hasWorked ? null : ". POGOD_URL must lead to the node's [admin] listen.",
            default => null,
        };

        return new self($e->getMessage() . $advice, isPermanent: $advice !== null);
    }
}
