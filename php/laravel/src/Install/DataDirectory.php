<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;

/**
 * Chooses where the node of a new pogod.toml stores its jobs.
 *
 * @internal
 */
final class DataDirectory
{
    /** Every way of deploying Laravel keeps storage. */
    public const SHARED = 'storage/.pogod';

    /** Jobs that a node has stored stay where they are, also on a server that this checkout knows nothing of. */
    public static function choose(Plan $plan, Installation $before): void
    {
        if (preg_match('/^\h*data_dir\h*=[^\r\n]*/m', (string) $before->toml, $found) === 1) {
            $plan->addTo('node', trim($found[0]));
        } elseif ($before->toml === null && !File::exists(base_path('.pogod/node.json'))) {
            $plan->addTo('node', 'data_dir = "' . self::SHARED . '" # the jobs; all releases must share storage');
        }
    }
}
