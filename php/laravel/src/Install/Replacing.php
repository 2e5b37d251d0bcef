<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * What a run of the installer does with the files that are there.
 *
 * @internal
 */
enum Replacing
{
    /** It adds to pogod.toml, and leaves the scripts and pogod-work.toml as they are. */
    case Nothing;

    /** It writes new files, and refuses if another one is in the way. */
    case Refused;

    case All;
}
