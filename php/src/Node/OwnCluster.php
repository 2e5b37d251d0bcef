<?php

declare(strict_types=1);

namespace Pogod\Node;

use Pogod\Http\Api;
use Pogod\Http\Mark;
use RuntimeException;

/**
 * PHP that a node runs keeps to that node. Its URL must mean the same, because the application's other PHP follows it.
 *
 * @internal
 */
final class OwnCluster
{
    private const SECONDS_TO_ANSWER = 1.0;

    /** Each page starts anew, and must not pay for a question. */
    private const SECONDS_BETWEEN = 60;

    /**
     * Only a clear answer stops the script. The URL may lead to this very node, which does not serve yet.
     *
     * @throws RuntimeException
     */
    public static function check(Api $api, string $node): void
    {
        $asked = new Mark('asked', "$node {$api->identity()}");
        if ($asked->timeWithin(self::SECONDS_BETWEEN) !== null) {
            return;
        }

        $answer = $api->copy(self::SECONDS_TO_ANSWER)->read('membership?node=' . rawurlencode($node), 'member');
        if (($answer->fields['member'] ?? null) === false) {
            throw new RuntimeException(
                "POGOD_URL names another cluster than that of the node that runs this PHP: {$api->destination()}. "
                    . 'Remove it or correct it, or run this PHP outside the node.',
            );
        }
        $asked->set();
    }
}
