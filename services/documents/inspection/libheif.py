"""HEIC decoding with the distribution's libheif, through its C API. Runs in the sandboxed process.

Only the pixels are freed, because the process ends after one file.
"""

from __future__ import annotations

import ctypes
from ctypes import byref, c_char_p, c_int, c_size_t, c_uint32, c_void_p
from functools import cache

from PIL import Image

_COLOURSPACE_RGB = 1
_INTERLEAVED = {"RGB": 10, "RGBA": 11}
"""The values of `heif_chroma` with 8 bits per channel."""
_CHANNEL_INTERLEAVED = 10


class _Error(ctypes.Structure):
    _fields_ = (("code", c_int), ("subcode", c_int), ("message", c_char_p))


@cache
def library() -> ctypes.CDLL:
    """Load libheif and its decoder plugins. Raises OSError if it is not installed."""
    loaded = ctypes.CDLL("libheif.so.1")
    loaded.heif_init.restype = _Error
    loaded.heif_init(None)
    loaded.heif_context_alloc.restype = loaded.heif_image_get_plane_readonly.restype = c_void_p
    loaded.heif_image_handle_get_metadata_size.restype = c_size_t
    return loaded


def decode(content: bytes) -> tuple[Image.Image, bytes]:
    """Return the primary picture, cropped and rotated as its boxes say, and its EXIF data.

    Raises ValueError if libheif cannot decode it.
    """
    heif, handle, image, stride = library(), c_void_p(), c_void_p(), c_int()
    context = c_void_p(heif.heif_context_alloc())
    heif.heif_context_set_max_decoding_threads(context, 0)  # each reserves address space
    _call("context_read_from_memory_without_copy", context, content, c_size_t(len(content)), None)
    _call("context_get_primary_image_handle", context, byref(handle))
    mode = "RGBA" if heif.heif_image_handle_has_alpha_channel(handle) else "RGB"
    _call("decode_image", handle, byref(image), _COLOURSPACE_RGB, _INTERLEAVED[mode], None)
    width = heif.heif_image_get_width(image, _CHANNEL_INTERLEAVED)
    height = heif.heif_image_get_height(image, _CHANNEL_INTERLEAVED)
    address = heif.heif_image_get_plane_readonly(image, _CHANNEL_INTERLEAVED, byref(stride))
    pixels = memoryview((ctypes.c_char * (stride.value * height)).from_address(address))
    picture = Image.frombytes(mode, (width, height), pixels, "raw", mode, stride.value)
    heif.heif_image_release(image)
    return picture, _exif(handle)


def _exif(handle: c_void_p) -> bytes:
    heif, block = library(), c_uint32()
    if not heif.heif_image_handle_get_list_of_metadata_block_IDs(handle, b"Exif", byref(block), 1):
        return b""
    data = ctypes.create_string_buffer(heif.heif_image_handle_get_metadata_size(handle, block))
    _call("image_handle_get_metadata", handle, block, data)
    return data.raw[4 + int.from_bytes(data.raw[:4]) :]  # it begins with the TIFF header's offset


def _call(name: str, *arguments: object) -> None:
    function = getattr(library(), f"heif_{name}")
    function.restype = _Error
    error = function(*arguments)
    if error.code:
        raise ValueError(error.message)
